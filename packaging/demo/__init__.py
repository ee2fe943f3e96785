"""The example community that ./run starts: three nodes on loopback, with the real programs."""
