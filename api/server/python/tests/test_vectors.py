"""The cases of vectors.json, which all three libraries share, and what only Python can get wrong."""

import asyncio
import base64
import gzip
import hmac
import json
import os
import pickle
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from unittest import mock

from starling_server import ApiError, AsyncStarlingApi, StarlingApi, TokenSigner, WebhookError, WebhookVerifier
from starling_server._calls import Cluster

VECTORS = json.loads((Path(__file__).parents[2] / "vectors.json").read_bytes())
KEY = VECTORS["tokens"][0]["key"]
OK = {"status": 200, "body": "{}"}


def decode(part):
    return base64.urlsafe_b64decode(part + "==")


def call_sync(urls, *methods, **options):
    with StarlingApi(urls, "SECRET", **{"timeout": 60, **options}) as api:
        return [method(api) for method in methods]


def call_async(urls, *methods, **options):
    async def call():
        async with AsyncStarlingApi(urls, "SECRET", **{"timeout": 60, **options}) as api:
            return [await method(api) for method in methods]
    return asyncio.run(call())


def push(api):
    return api.push_channel(channel_id="room", data={})


def read(api):
    return api.get_moderation(channel_id="room")


class Node(BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.checks += 1
        self.reply(200, self.server.script.get("health", '{"state":"ready"}'))

    def do_POST(self):
        script, urls = self.server.script, self.server.urls
        self.rfile.read(int(self.headers["content-length"]))
        if self.headers["x-sora-target"].endswith("ListClusterNodes"):
            self.reply(200, json.dumps([{"cluster_api_url": urls[script["lists"]]} if "lists" in script else {}]))
            return
        self.server.calls += self.headers["authorization"] == "Bearer SECRET"
        if "redirect" in script:
            self.reply(307, "", location=urls[script["redirect"]])
        elif "write" in script:
            script["write"](self.wfile)
        elif script["status"]:
            self.reply(script["status"], script["body"], **script.get("headers", {}))

    def reply(self, status, body, **headers):
        self.send_response_only(status)
        for name, value in headers.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body.encode() if isinstance(body, str) else body)


class LibraryTest(unittest.TestCase):
    def start(self, *scripts):
        nodes = [self.enterContext(ThreadingHTTPServer(("127.0.0.1", 0), Node)) for _ in scripts]
        urls = [f"http://127.0.0.1:{node.server_port}" for node in nodes]
        for node, script in zip(nodes, scripts, strict=True):
            node.script, node.urls, node.calls, node.checks, node.handle_error = script, urls, 0, 0, lambda *_: None
            threading.Thread(target=node.serve_forever, args=[0.01]).start()
            self.addCleanup(node.shutdown)
        return nodes, urls

    def assert_fails(self, code, may_have_run, call, *arguments, **options):
        with self.assertRaises(ApiError) as raised:
            call(*arguments, **options)
        error = pickle.loads(pickle.dumps(raised.exception))  # as task queues do
        self.assertEqual((code, may_have_run), (error.code, error.may_have_run), error)
        self.assertNotIn("SECRET", str(error))

    def test_tokens(self):
        for vector in VECTORS["tokens"]:
            with self.subTest(vector["name"]):
                if vector.get("invalid"):
                    with self.assertRaisesRegex(ValueError, "^(?!.*SECRET).*expected"):
                        TokenSigner(vector["key"]).sign(vector["grant"], vector["seconds"])
                    continue
                before = int(time.time())
                header, payload, signature = TokenSigner(vector["key"]).sign(vector["grant"], vector["seconds"]).split(".")
                claims = json.loads(decode(payload))
                self.assertTrue(before <= claims.pop("exp") - vector["seconds"] <= time.time())
                self.assertEqual(({"alg": "HS256"}, vector["grant"]), (json.loads(decode(header)), claims))
                self.assertEqual(hmac.digest(vector["key"].strip().encode(), f"{header}.{payload}".encode(), "sha256"), decode(signature))

    def test_webhooks(self):
        key = decode(VECTORS["secrets"].split("_")[-1])
        for vector in VECTORS["webhooks"]:
            with self.subTest(vector["name"]):
                body, timestamp = vector["body"], vector.get("timestamp") or str(int(time.time()) - vector["age"])
                signature = "v1," + base64.b64encode(hmac.digest(key, f"id.{timestamp}.{body}".encode(), "sha256")).decode()
                headers = {"Webhook-Id": "id", "webhook-timestamp": timestamp, "webhook-signature": vector.get("signature", signature)}
                verify = getattr(WebhookVerifier(VECTORS["secrets"]), vector["kind"])
                if "code" not in vector:
                    self.assertEqual(json.loads(body), verify(body.encode(), headers))
                    continue
                with self.assertRaisesRegex(WebhookError, f"^{vector['code']}: (?!.*SECRET)") as raised:
                    verify(body.encode(), headers)
                self.assertEqual(vector["code"], raised.exception.code)

    def test_calls(self):
        for vector in VECTORS["calls"]:
            for call in call_sync, call_async:
                with self.subTest(vector["name"], call=call):
                    nodes, urls = self.start(*vector["nodes"])
                    arguments = urls[:vector.get("urls")], read if vector.get("read") else push
                    if "code" in vector:
                        self.assert_fails(vector["code"], vector.get("mayHaveRun", False), call, *arguments, max_response_bytes=100)
                    else:
                        call(*arguments, max_response_bytes=100)
                    self.assertEqual(vector["calls"], [node.calls for node in nodes])
                    self.doCleanups()

    def test_stays_with_the_next_node_and_uses_no_proxy(self):
        for call in call_sync, call_async:
            (joining, good, proxy), urls = self.start({"health": "{}"}, OK, OK)
            with mock.patch.dict(os.environ, http_proxy=urls[2], no_proxy=""):
                self.assertEqual([{}, {}], call(urls[:2], push, push))
            self.assertEqual((1, 2, 0), (joining.checks, good.calls, proxy.calls))

    def test_knows_that_a_refused_connection_ran_nothing(self):
        with ThreadingHTTPServer(("127.0.0.1", 0), Node, bind_and_activate=False) as deaf:
            deaf.server_bind()
            for call in call_sync, call_async:
                self.assert_fails("Unreachable", False, call, f"http://127.0.0.1:{deaf.server_port}", push)

    def test_times_out_on_a_response_that_never_ends(self):
        def trickle(stream):
            stream.write(b"HTTP/1.0 200 OK\r\n\r\n")
            while True:
                stream.write(b" ")

        for call in call_sync, call_async:
            self.assert_fails("Timeout", False, call, self.start({"write": trickle})[1], read, timeout=0.1)

    def test_neither_inflates_nor_recurses_nor_follows_nonsense(self):
        for script, code in (({"status": 200, "body": gzip.compress(b"{}"), "headers": {"content-encoding": "gzip"}}, "BadResponse"),
                             ({"status": 200, "body": "[" * 100_000}, "BadResponse"),
                             ({"status": 307, "body": "", "headers": {"location": "http://[:x"}}, "BadRedirect")):
            for call in call_sync, call_async:
                self.assert_fails(code, code == "BadResponse", call, self.start(script)[1], push)

    def test_does_not_follow_a_redirect_from_https_to_http(self):
        cluster = Cluster("https://127.0.0.1", None, 1, 1)
        cluster._listed = ["http://127.0.0.2/"]
        with self.assertRaises(StopIteration) as end:
            next(cluster._trusts("https://127.0.0.1/", "http://127.0.0.2/"))
        self.assertIs(False, end.exception.value)

    def test_does_not_choose_the_node_to_drain(self):
        (node,), (url,) = self.start(OK)
        with self.assertRaisesRegex(ValueError, "concerns one node"):
            call_sync([url, url], lambda api: api.start_drain())
        call_sync([url, url], lambda api: api.list_rtc_stats(local=False))
        call_sync(url, lambda api: api.start_drain())
        self.assertEqual(2, node.calls)

    def test_refuses_bad_arguments_and_shows_no_secret(self):
        sign = TokenSigner(KEY).sign
        for wrong in (*(lambda url=url: StarlingApi(url) for url in ("http://a:SECRET@127.0.0.1", "http://127.0.0.1:99999", "http://[::1", [], None)),
                      lambda: StarlingApi("http://127.0.0.1", "SECRET\n"), lambda: AsyncStarlingApi("http://127.0.0.1", timeout=0),
                      lambda: StarlingApi("http://127.0.0.1", max_response_bytes=0), lambda: WebhookVerifier("SECRET"), lambda: TokenSigner(None),
                      lambda: WebhookVerifier("whsec_" + "SECRET00" * 4 + "A"), lambda: sign({"channel_id": "room"}, "1h"),
                      *(lambda claims=claims: sign({"channel_id": "room", **claims}, 60)
                        for claims in ({"name": "x" * 8000}, {"sub": None}, {"rights": None}, {"rights": {"send_video": None}}))):
            with self.assertRaisesRegex(ValueError, "^(?!.*SECRET).*expected"):
                wrong()
        with self.assertRaisesRegex(WebhookError, "BodyNotRaw"):
            WebhookVerifier(VECTORS["secrets"]).event({"type": "parsed"}, dict.fromkeys(["webhook-id", "webhook-timestamp", "webhook-signature"], "1"))
