"""The `.spec` language: its front end (language/), and its typed core and semantics."""
