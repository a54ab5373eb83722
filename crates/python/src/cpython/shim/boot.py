"""Loads the other files of this folder from standard input, as the package `_faultline`. Python runs this by `-c`."""

import os
import sys

# The current folder, where a file of the user could hide a module of the standard library.
sys.path.remove("")

# A fork here is a copy of the same worker. Libraries must not reset their locks, seeds and event loops for it.
vars(os)["register_at_fork"] = lambda **_: None


def main() -> None:
    import json
    import types

    setup = json.loads(sys.stdin.buffer.readline())
    package = sys.modules["_faultline"] = types.ModuleType("_faultline")
    for name, source in setup["modules"]:
        module = sys.modules[f"_faultline.{name}"] = types.ModuleType(f"_faultline.{name}")
        module.__package__ = "_faultline"
        setattr(package, name, module)
        exec(compile(source, f"<faultline {name}>", "exec"), vars(module))  # noqa: S102
    package.server.serve(setup["text"], setup["file"])


try:
    main()
except BaseException as error:  # noqa: BLE001 - Standard error leads nowhere.
    os.write(getattr(sys.modules.get("_faultline.link"), "DESCRIPTOR", 0), f"Fatal Python error: {error!r}".encode())
