"""What owners do with their boxes, in the lab. Run them with pytest, as root."""
