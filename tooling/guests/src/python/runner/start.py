"""The runner's entry point: `start.py serve`, which forks nodes, or `start.py compile PATH IS_RECORDING`."""

import sys

if sys.argv[1] == "compile":
    import marshal

    from glomers_runner.instrument import compile_source

    _, _, path, is_recording = sys.argv
    code = compile_source(sys.stdin.buffer.read(), path, is_recording == "1")
    sys.stdout.buffer.write(marshal.dumps(code))
else:
    from glomers_runner.main import main

    main()
