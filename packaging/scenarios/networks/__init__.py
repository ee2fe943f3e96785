"""Communities on several kinds of network. Their hosts run the built tree, without the package."""
