"""Joins the files of a spec: imported modules, and the lemma file."""
