"""What TLC meets when it parses the files of the modules that are built in here.

A string that is spelled like a word in such a file comes early in TLC's order.
"""

BUILTIN_WORDS: dict[str, tuple[str, str, str]] = {
    "Naturals": ("", "", "a b n"),
    "Integers": ("Naturals", "", "a 0"),
    "Reals": ("Integers", "", "a b m i r"),
    "Sequences": ("", "Naturals", "S 1 n Nat s t i e m Test F 0"),
    "FiniteSets": ("", "Naturals Sequences", "S seq Seq s n 1 Len CS T 0 x"),
    "Bags": (
        "TLC",
        "Naturals",
        "B n Nat 0 S e 1 B1 B2 d Sum f DSum elt x y Combine BagSet i Biggest Range r s RSB BB F",
    ),
    "TLC": (
        "",
        "Naturals Sequences FiniteSets",
        "out val v n Nat i d e x f g S w s Op Perm p 1 Len j a b",
    ),
    "TLCExt": (
        "",
        "TLC Integers",
        """a b PrintT err exp e TLCError s Assert key n Op val oldVal v TLCSet CE str ToString
        expression bool closure var i Int""",
    ),
    "Json": ("", "Sequences FiniteSets TLC", "F D d ToString value val"),
    "Randomization": ("", "Naturals FiniteSets", "k S T n i 1 5"),
    "_Possible": (
        "",
        "TLC TLCExt Naturals Sequences",
        "Op val expr name old b 1 0 a workers n i counts",
    ),
    "Folds": ("", "", "op base f choose S iter s x"),
    "Functions": ("", "Folds", "f S x narrow wide g T e t s a b M op base fun i indices"),
    "FiniteSetsExt": (
        "Folds Functions",
        "Naturals FiniteSets",
        "op base set x s 0 y 1 acc S A B P k Ts f T",
    ),
    "SequencesExt": (
        "",
        "Sequences Naturals FiniteSets FiniteSetsExt Functions Folds TLC",
        """s i S f 1 D j op set n m 0 e t old new seq I from to v elt l P prefix longest other a
        b base x y seqs flatten u last r suffix z match comp p q R T g""",
    ),
    "BagsExt": ("", "Bags Integers Folds", "B x e 1 op base f choose handle pow n 0 S y"),
    "IOUtils": (
        "",
        "TLC Integers",
        """val compress compressed value dest options r stdout stderr src command env parameters
        str i""",
    ),
}
"""For each module: those that it extends, those that it instantiates, and its other words."""
