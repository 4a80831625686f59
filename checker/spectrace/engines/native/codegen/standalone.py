"""The text of an LLVM module, from its functions."""

from spectrace.engines.native.codegen.module import ModuleBuilder

render_module = ModuleBuilder.render
