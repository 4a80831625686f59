"""The parts of the formatter, which turns a syntax tree back into text."""
