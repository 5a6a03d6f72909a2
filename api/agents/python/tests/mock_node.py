"""A node that admits every agent, and otherwise does what a test says."""

import asyncio
import json
import time
import unittest

import websockets


class Connection:
    def __init__(self, socket, request):
        self.socket, self.request, self.audio, self.others = socket, request, [], asyncio.Queue()
        self.heard, self.ended = asyncio.Event(), asyncio.Event()

    async def notify(self, event, **fields):
        await self.socket.send(json.dumps({"type": "notify", "event_type": event, **fields}))

    async def next(self, kind):
        """Skips to the next binary message of this type."""
        while (message := await self.others.get())[0] != kind:
            pass
        return message


class MockNode:
    def __init__(self):
        self.connections, self.refusals, self.peers, self.requests = asyncio.Queue(), [], [], []
        self.answers_marks, self.greeting = True, None
        self.admits = asyncio.Event()
        self.admits.set()

    async def start(self, test):
        self.server = await test.enterAsyncContext(
            websockets.serve(self.serve, "127.0.0.1", 0, subprotocols=["starling-agent"], process_request=self.list_nodes, ping_interval=0.2, close_timeout=0))
        self.url = f"ws://127.0.0.1:{self.server.sockets[0].getsockname()[1]}/signaling"
        return self

    def list_nodes(self, socket, request):
        return socket.respond(200, json.dumps(self.peers)) if request.path == "/nodes.json" else None

    async def serve(self, socket):
        connection = Connection(socket, json.loads(await socket.recv()))
        self.requests.append(connection.request)
        await self.admits.wait()
        if self.refusals:
            await socket.close(4490, self.refusals.pop(0))
            return
        await socket.send(json.dumps({"type": "connected", "connection_id": f"C{len(self.requests)}", "client_id": "bot"}))
        if self.greeting:
            await connection.notify("connection.created", **self.greeting)
        self.connections.put_nowait(connection)
        try:
            async for message in socket:
                if message[0] == 1:
                    connection.audio.append(time.monotonic())
                    connection.heard.set()
                    continue
                connection.others.put_nowait(message)
                if message[0] == 2:
                    await socket.send(b"\2\0\0\0\0")
                elif message[0] == 3 and self.answers_marks:
                    await socket.send(message + b"\1")
        except websockets.ConnectionClosed:
            pass
        finally:
            connection.ended.set()


class NodeTest(unittest.IsolatedAsyncioTestCase):
    """Fails a test that hangs, or that leaves a task behind."""

    async def asyncSetUp(self):
        loop = asyncio.get_running_loop()
        loop.set_debug(False)
        test = asyncio.current_task()
        self.addAsyncCleanup(self.assert_no_task)
        self.addCleanup(loop.call_later(120, lambda: [task.cancel() for task in asyncio.all_tasks() - {test}]).cancel)
        self.node = await MockNode().start(self)

    async def assert_no_task(self):
        self.assertEqual([], [task for task in asyncio.all_tasks() - {asyncio.current_task()} if "websockets" not in repr(task)])
