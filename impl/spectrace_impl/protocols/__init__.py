"""What each shipped spec leaves open and a cluster needs, such as timers."""
