"""The core's commands, one file each: the flags that call a function of the Python library.

The other files are what all commands share. flags.py and deriving.py declare flags, plain_words.py
and parser.py read the command line, and printing.py shows a result.
"""
