protocol words
param longest: int
var word: seq[bool] = []

action Append(letter: bool)
    require len(word) < longest
    word += [letter]

terminal: true

instance long: longest = 17
