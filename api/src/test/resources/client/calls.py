"""A backend of GeneratedClientTest: prints a line for each call. Arguments: the channel's node, another node, the token."""
import sys

import by_header
import typed
from openapi_client import ApiClient, ApiException, Configuration, StarlingApi
from openapi_client import CreateChannelForwardingFilterRequest, DisconnectConnectionRequest, PushChannelRequest
from urllib3 import Retry

owner, other, token = sys.argv[1:]
channel = "python"


def connect(host, **more):
    return StarlingApi(ApiClient(Configuration(host=host, **more)))


def refusal(call):
    try:
        return call()
    except ApiException as refused:
        return f"{refused.status} {refused.data.error_type}"


def push(client, n):
    return client.push_channel(PushChannelRequest(channel_id=channel, data={"n": n}))["data"]["n"]


api = connect(owner, access_token=token)
print("parameters", push(api, 1))
rules = [[{"field": "kind", "operator": "is_in", "values": ["video"]}]]
made = api.create_channel_forwarding_filter(CreateChannelForwardingFilterRequest(channel_id=channel, action="block", rules=rules))
print("objects", "video" in str(made))
print("no body", api.get_mode()["mode"])
print("body left out", len(api.list_sessions()) > 0)
nobody = DisconnectConnectionRequest(channel_id=channel, connection_id="0" * 26)
print("refused", refusal(lambda: api.disconnect_connection(nobody)))
print("no token", refusal(connect(owner).get_mode))
print("token dropped", refusal(lambda: push(connect(other, access_token=token), 0)))
print("redirected", push(connect(other, access_token=token, retries=Retry(remove_headers_on_redirect=[])), 2))

plain = by_header.DefaultApi(by_header.ApiClient(by_header.Configuration(host=owner, access_token=token)))
request = by_header.Sora20160711PushChannelRequest(channel_id=channel, data={"n": 3})
print("by header", plain.sora20160711_push_channel("Sora_20160711.PushChannel", request)["data"]["n"])

checked = typed.StarlingApi(typed.ApiClient(typed.Configuration(host=owner, access_token=token)))
filters = checked.list_forwarding_filters(typed.ListForwardingFiltersRequest(channel_id=channel))
assert filters.channel_forwarding_filters[0].rules[0][0].values == ["video"]
assert checked.get_stats_report().cluster.raft_term > 0
