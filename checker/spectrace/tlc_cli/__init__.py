"""`spectrace tlc`: TLC's command line, output and exit codes."""
