"""PlusCal algorithms in their modules: which text is checked, and whether it is up to date."""
