"""Opens an agent's connections, and finds another node when one fails."""

import asyncio
import contextlib
import http.client
import json
import random
import time
import urllib.parse
import urllib.request
from typing import Any, cast

import websockets

# Another node, or a later attempt, may succeed after these close reasons.
_TEMPORARY = ("", "SERVER-SHUTDOWN", "CLUSTER-NO-MAJORITY", "CHANNEL-UNAVAILABLE", "BLOCKED-NEW-SESSION", "BLOCKED-NEW-CONNECTION", "NODE-OVERLOADED",
              "REGION-UNAVAILABLE", "SIGNALING-TIMEOUT", "INVITATION-BUSY", "CONNECTION-LIMIT", "AUTH-WEBHOOK-ERROR", "SESSION-WEBHOOK-ERROR")
_NETWORK_ERRORS = (OSError, ValueError, websockets.WebSocketException)
_SILENT_SECONDS = 4  # a node pings every second
_MAX_DISCOVERED = 10


class Closed(Exception):
    """The node has refused or ended the connection."""

    def __init__(self, code: int | None, reason: str | None) -> None:
        super().__init__(f"connection closed: {code} {reason}")
        self.code, self.reason = code, reason
        self.temporary = (reason or "").split(" ")[0] in _TEMPORARY


class Socket(websockets.ClientConnection):
    heard = 0.0  # when the node last sent anything

    def data_received(self, data: bytes) -> None:
        self.heard = time.monotonic()
        super().data_received(data)

    def watch(self, heard: float = 0, silent_seconds: int = 0) -> None:
        """Aborts a silent connection. It counts its calls, so that a program that blocks the event loop does not look like a silent node."""
        if (silent_seconds := silent_seconds + 1 if heard == self.heard else 0) >= _SILENT_SECONDS:
            self.transport.abort()
        elif self.close_code is None:
            self.loop.call_later(1, self.watch, self.heard, silent_seconds)


class Connector:
    def __init__(self, urls: list[str], request: dict[str, Any], reconnect: bool, max_offline: float) -> None:
        if not urls:
            raise ValueError("url: an empty list (expected: one or more like wss://node-01.example.com/signaling)")
        self.reconnect, self._max_offline, self._given, self._url = reconnect, max_offline, urls, ""
        self._discovered: list[str] = []
        self.resume: dict[str, str] = {}
        self._request = {**request, "starling_resume": self.resume} if reconnect else request

    async def open(self) -> tuple[Socket, dict[str, Any]]:
        """Tries each node once, and the previous one last. Returns the socket and the message `connected`."""
        *others, last = sorted(dict.fromkeys(self._given + self._discovered), key=lambda url: url == self._url)
        for url in others:
            try:
                return await self._open(url, self._request)
            except (Closed, *_NETWORK_ERRORS) as error:
                if isinstance(error, Closed) and not error.temporary:
                    raise
        return await self._open(last, self._request)

    async def reopen(self, cause: Closed) -> tuple[Socket, dict[str, Any]]:
        """Raises the refusal, or `cause` if no node has accepted the agent in time."""
        with contextlib.suppress(TimeoutError):
            async with asyncio.timeout(self._max_offline):
                delay = 0.125
                while True:
                    await asyncio.sleep((delay := min(2 * delay, 2)) * random.uniform(0.25, 1))
                    try:
                        return await self.open()
                    except (Closed, *_NETWORK_ERRORS) as error:
                        if isinstance(error, Closed) and not error.temporary:
                            raise
        raise cause

    async def _open(self, url: str, request: dict[str, Any]) -> tuple[Socket, dict[str, Any]]:
        socket = cast(Socket, await websockets.connect(url, subprotocols=[websockets.Subprotocol("starling-agent")], max_size=4 << 20,
                                                       open_timeout=_SILENT_SECONDS if self._url else 30, create_connection=Socket))
        try:
            if not socket.subprotocol:
                raise Closed(1002, f"{url} knows no agents: upgrade the node")
            await socket.send(json.dumps(request))
            async with asyncio.timeout(15 if self._url else None):  # a node waits up to 10 s for a channel's takeover
                answer = json.loads(await socket.recv())
        except websockets.ConnectionClosed:
            raise Closed(socket.close_code, socket.close_reason) from None
        except BaseException:
            socket.transport.abort()
            raise
        if answer["type"] == "redirect":
            await socket.close()
            if request.get("redirect") or (url.startswith("wss:") and not answer["location"].startswith("wss:")):
                raise Closed(1002, f"redirect to {answer['location']} (expected: only one, which keeps wss://); check cluster_signaling_url")
            return await self._open(answer["location"], {**request, "redirect": True})
        if self.reconnect:
            # The client_id keeps the identity of an agent without an invitation.
            self._url, self._request["client_id"], self.resume["previous_connection_id"] = url, answer["client_id"], answer["connection_id"]
            socket.watch()
        return socket, answer

    async def discover(self) -> None:
        """Reads the cluster's URLs until it is cancelled. Earlier ones stay, because a node that is cut off reports no others."""
        while self.reconnect:
            with contextlib.suppress(OSError, ValueError, TypeError, RecursionError, http.client.HTTPException):
                schemes = ("wss://",) if self._url.startswith("wss:") else ("wss://", "ws://")
                found = [url for url in await asyncio.to_thread(self._read_nodes) if str(url).startswith(schemes)]
                self._discovered = list(dict.fromkeys(found + self._discovered))[:_MAX_DISCOVERED]
            await asyncio.sleep(30)

    def _read_nodes(self) -> Any:
        with urllib.request.urlopen(urllib.parse.urljoin("http" + self._url[2:], "nodes.json"), timeout=_SILENT_SECONDS) as response:
            return json.loads(response.read(1 << 16))
