# Live video, which the nodes of its viewers pass on: services/peerstreamer/README.md.
services:
  peerstreamer:
    enabled: true
    # This needs only ffmpeg. With "peerstreamer" it uses that program, which Debian does not package.
    engine: segments
    # Open on all addresses; it gives video only to members of the community.
    port: $port
    # Folders with films that may be published.
    paths: [$films]
