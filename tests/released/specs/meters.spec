protocol meters
import meter as left
import meter as right
    top = 5
action Left
    left.rise()
action Right
    right.rise()
invariant Bounded: left.level + right.level <= 7
terminal: left.level == 2 and right.level == 5
