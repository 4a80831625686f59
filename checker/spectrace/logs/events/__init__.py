"""Turns log lines into ordered events.

An *event* is a line, or a group of lines, that counts as atomic. Two kinds of TOML files describe
events, both by expressions over the fields of a line (expressions.py):

- A *binding* (binding.py) tells `validate` which steps of the spec an event stands for, and what is
  known of the order of events (order.py).
- The *rules* of `extract` (extract_rules.py) turn the lines of a text log into JSON events.
"""
