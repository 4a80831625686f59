"""The command-line front end of `spectrace linearizable`."""
