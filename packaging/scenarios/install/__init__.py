"""The package on a clean Debian, from installation to purge."""
