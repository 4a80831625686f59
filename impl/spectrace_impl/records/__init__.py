"""Records of `spectrace run`, checked line by line. They are complete, so they need no binding."""
