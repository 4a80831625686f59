"""Maps of numbers are tested and repacked a word at a time, with the results of Python."""

import ctypes
import random

import pytest

from spectrace.core.engines.native.codegen.llvm.emit import FunctionBuilder
from spectrace.core.engines.native.codegen.llvm.module import Emitter, ModuleBuilder
from spectrace.core.engines.native.codegen.values.conversions import convert, fits_type
from spectrace.core.engines.native.codegen.values.operands import Val
from spectrace.core.engines.native.codegen.values.packed import encode
from spectrace.core.engines.native.jit import machine
from spectrace.core.spec.lower.packing import pack
from spectrace.core.spec.typed import types
from spectrace.core.spec.typed.values import Map

pytestmark = pytest.mark.verdict


def test_random_ranges(extracts: None) -> None:
    rng = random.Random(0)
    for _ in range(60):
        size, low = rng.choice((1, 2, 5, 16)), rng.randint(-2, 2)
        old, new = (
            types.MapOf(types.Int(0, size - 1), types.Int(low, low + rng.randrange(16)))
            for _ in range(2)
        )
        fn = FunctionBuilder("fit", [("i64", "word"), ("ptr", "out")], "i64")
        gen = Emitter(fn, ModuleBuilder(machine.has_fast_bmi2()))
        fn.store(encode(gen, convert(gen, Val(old, "%word"), new)), "%out")
        fn.ret(f"i64 {fn.zext(fits_type(gen, Val(old, '%word'), new))}")
        code = machine.compile_with(gen.module.render(fn), machine.Effort.NONE)
        engine = machine.create_engine(code)
        fit = ctypes.CFUNCTYPE(*[ctypes.c_uint64] * 3)(engine.get_function_address("fit"))
        out = ctypes.c_uint64()
        for number in types.values(old.val):
            entries = [rng.randint(low, min(old.val.hi, new.val.hi)) for _ in range(size)]
            entries[rng.randrange(size)] = number
            value = Map(enumerate(entries))
            fits = fit(*pack(old, value), ctypes.addressof(out))
            assert fits == (number <= new.val.hi)
            assert not fits or [out.value] == pack(new, value)
