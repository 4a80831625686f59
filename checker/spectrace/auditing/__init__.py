"""Audits of `holds`: the reference interpreter tries to refute what an engine has concluded."""
