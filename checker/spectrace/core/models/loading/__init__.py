"""Loads a spec and binds one of its instances, with caching."""
