"""`spectrace explore`: the user chooses the steps, in a browser, a terminal or a notebook."""
