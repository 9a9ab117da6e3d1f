"""`python -S start.py PROGRAM [ARGUMENT...]` loads the runner and the usual modules once, and forks the nodes."""
import gc
import os
import site
import sys
import types

from . import channel, guards, loader, patches, preemption, settings, streams, threads, world
from . import scheduler as s

COMMON_MODULES = ("asyncio", "concurrent.futures.thread", "dataclasses", "datetime", "typing", "uuid")


def run_program(path):
    module = sys.modules["__main__"] = types.ModuleType("__main__")
    module.__file__ = path
    try:
        if settings.MODULE is not None:
            import runpy
            runpy._run_module_as_main(settings.MODULE)
        else:
            exec(loader.load_code(path), vars(module))
    except SystemExit as end:
        if end.code is None or isinstance(end.code, int):
            return end.code or 0
        print(end.code, file=sys.stderr)
        return 1
    except BaseException as error:
        traceback = error.__traceback__.tb_next
        sys.excepthook(type(error), error.with_traceback(traceback), traceback)
        return 1
    return 0


def serve_forks():
    """Forks a node for each line `SEED FOLDER` of its requests, and returns only in that node."""
    gc.collect()
    gc.freeze()
    while True:
        (_, seed), payload = channel.receive()
        folder = os.fsdecode(payload)
        paths = [os.path.join(folder, name) for name in ("requests", "replies")]
        for path in paths:
            os.mkfifo(path)
        if os.fork() == 0:
            break
        channel.reply(-1)
        while os.waitpid(-1, os.WNOHANG)[0]:
            pass
    os.dup2(os.open(paths[0], os.O_RDONLY), channel.REQUESTS_FD)
    os.dup2(os.open(paths[1], os.O_WRONLY), channel.REPLIES_FD)
    # The garbage collector must start from the same counts, however many nodes came before.
    gc.collect()
    return int(seed)


def main():
    sys.argv = [settings.SCRIPT or "-m", *settings.ARGS]
    threads.install()
    streams.install()
    world.install_clock()
    world.install_chance()
    preemption.install()
    loader.install()
    patches.install()
    if settings.IS_RECORDING:
        from . import record
        record.install()
    os._exit = lambda code: channel.finish("exit", code)
    # Only now, because a .pth file may import `threading`.
    sys.path.pop(0)
    site.main()
    for name in COMMON_MODULES:
        __import__(name)
    sys.path.insert(0, os.getcwd() if settings.SCRIPT is None else os.path.dirname(os.path.realpath(settings.SCRIPT)))
    world.seed_chance(serve_forks())
    s.begin_turn()
    guards.install()
    code = run_program(sys.argv[0])
    sys.modules["threading"]._shutdown()
    sys.stdout.flush()
    sys.stderr.flush()
    channel.finish("exit", code)
