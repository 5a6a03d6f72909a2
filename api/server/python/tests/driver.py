"""For InstalledPackagesTest: reads and pushes until it is ended, and prints each push's outcome. Arguments: the token, URLs."""

import itertools
import sys

from starling_server import ApiError, StarlingApi

api = StarlingApi(sys.argv[2:], sys.argv[1])
for number in itertools.count():
    to = api.list_connections()[0]
    try:
        api.push_connection(channel_id=to["channel_id"], connection_id=to["connection_id"], data={"id": f"wheel-{number}"})
        outcome = "done"
    except ApiError as error:
        outcome = "unknown" if error.may_have_run else "failed"
    print(f"wheel-{number} {outcome}", flush=True)
