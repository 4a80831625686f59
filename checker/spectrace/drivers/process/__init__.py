"""Gives `drive` its driver: a class from a Python file, or a program in any language.

opening.py chooses. A program runs as a child process (child.py), and answers in lines of JSON
(protocol.py).
"""
