"""What spectrace can say about itself: the manual, the guide and the shipped protocols."""
