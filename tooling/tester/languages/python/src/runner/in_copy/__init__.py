"""A process that runs in a copy of the user's folder has this folder on its `PYTHONPATH`."""
