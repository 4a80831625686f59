"""Log files: encodings, layouts, lines and times; `EventLog` writes them."""
