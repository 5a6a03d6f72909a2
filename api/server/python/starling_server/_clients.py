"""The clients use httpx's transports directly. These take no proxy from the environment, follow no redirect and decompress nothing."""

import asyncio
import contextlib
import functools
import ssl
from collections.abc import Mapping, Sequence
from typing import Any, Self

import httpx

from ._calls import Cluster, Exchange
from ._operations import AsyncOperations, Operation, Operations

# Idle connections close long before a node would close them, which could fail a command.
_LIMITS = httpx.Limits(max_connections=None, keepalive_expiry=2)
_system_cas = functools.cache(ssl.create_default_context)


class StarlingApi(Operations):
    """A client of the HTTP API that fails over between nodes and follows their redirects. Calls raise ApiError. Thread-safe."""

    def __init__(self, urls: str | Sequence[str], token: str | None = None, *, timeout: float = 10, max_response_bytes: int = 2**27) -> None:
        self._cluster = Cluster(urls, token, timeout, max_response_bytes)
        self._http = httpx.HTTPTransport(verify=_system_cas(), limits=_LIMITS)

    def close(self) -> None:
        self._http.close()

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def _call(self, operation: Operation, request: Mapping[str, object]) -> Any:
        exchanges = self._cluster.call(operation, request)
        try:
            while True:
                self._perform(next(exchanges))
        except StopIteration as end:
            return end.value

    def _perform(self, exchange: Exchange) -> None:
        exchange.request.extensions["trace"] = exchange.trace
        with exchange.recording_failure():
            exchange.response = self._http.handle_request(exchange.request)
            with contextlib.closing(exchange.response):
                for chunk in exchange.response.iter_raw():
                    exchange.add(chunk)


class AsyncStarlingApi(AsyncOperations):
    """StarlingApi for asyncio. Use it in one event loop."""

    def __init__(self, urls: str | Sequence[str], token: str | None = None, *, timeout: float = 10, max_response_bytes: int = 2**27) -> None:
        self._cluster = Cluster(urls, token, timeout, max_response_bytes)
        self._http = httpx.AsyncHTTPTransport(verify=_system_cas(), limits=_LIMITS)

    async def aclose(self) -> None:
        await self._http.aclose()

    async def __aenter__(self) -> Self:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self.aclose()

    async def _call(self, operation: Operation, request: Mapping[str, object]) -> Any:
        exchanges = self._cluster.call(operation, request)
        try:
            while True:
                await self._perform(next(exchanges))
        except StopIteration as end:
            return end.value

    async def _perform(self, exchange: Exchange) -> None:
        async def trace(event: str, details: object) -> None:
            exchange.trace(event, details)

        exchange.request.extensions["trace"] = trace
        with exchange.recording_failure():
            async with asyncio.timeout(exchange.timeout):
                exchange.response = await self._http.handle_async_request(exchange.request)
                async with contextlib.aclosing(exchange.response):
                    async for chunk in exchange.response.aiter_raw():
                        exchange.add(chunk)
