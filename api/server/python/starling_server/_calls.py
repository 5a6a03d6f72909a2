"""Failover and redirects without I/O, for both clients: a call yields exchanges, which the client performs."""

import contextlib
import json
import re
import time
from collections.abc import Generator, Iterator, Mapping, Sequence
from typing import Any, Literal

import httpx

from ._operations import Operation

_MAX_REDIRECTS = 3
_SLOW_SECONDS = 40
# After these errors, a part of the cluster may have run the command.
_UNDECIDED = ("ClusterNodeUnreachable", "ClusterOutcomeUnknown", "ClusterJoinTimeout", "ClusterNoMajority", "ClusterNodeNotReady")
_NOT_JSON = object()


class ApiError(Exception):
    """An API call has failed. `code` is the node's `error_type` or a cause in docs/backend.md. If `may_have_run`, a command may have taken effect."""

    def __init__(self, message: str, code: str = "", may_have_run: bool = False) -> None:
        super().__init__(message)
        self.code, self.may_have_run = code, may_have_run


class _AttemptError(Exception):
    def __init__(self, code: str, outcome: Literal["unsent", "unknown", "refused"], detail: str) -> None:
        super().__init__(f"{code}: {detail}")
        self.code, self.outcome = code, outcome


def parse_json(body: bytes | bytearray) -> Any:
    try:
        return json.loads(body)
    except (ValueError, RecursionError):
        return _NOT_JSON


def _field(value: Any, name: str) -> Any:
    return value.get(name) if isinstance(value, dict) else None


def _node_url(url: object) -> str | None:
    with contextlib.suppress(httpx.InvalidURL, ValueError):
        if isinstance(url, str) and re.fullmatch(r"https?://[^\s@?#]+", url) and httpx.URL(url).host and (httpx.URL(url).port or 0) < 2**16:
            return url.removesuffix("/") + "/"
    return None


class Exchange:
    """One HTTP request and its bounded response, or its failure."""

    response: httpx.Response

    def __init__(self, request: httpx.Request, timeout: float, max_bytes: int, *, is_command: bool = False) -> None:
        request.extensions["timeout"] = httpx.Timeout(timeout).as_dict()
        self.request, self.timeout, self._max_bytes, self._is_command = request, timeout, max_bytes, is_command
        self._deadline, self._body, self._may_have_run = time.monotonic() + timeout, bytearray(), False
        self._failure: tuple[str, str] | None = None

    def trace(self, event: str, _: object) -> None:
        self._may_have_run |= self._is_command and event.endswith("send_request_headers.started")

    def add(self, chunk: bytes) -> None:
        self._body += chunk
        if len(self._body) > self._max_bytes:
            raise BufferError
        if time.monotonic() > self._deadline:  # httpx limits only each read
            raise TimeoutError

    @contextlib.contextmanager
    def recording_failure(self) -> Iterator[None]:
        try:
            yield
        except (TimeoutError, httpx.TimeoutException):
            self._failure = "Timeout", f"no response within {self.timeout} s"
        except (httpx.TransportError, OSError) as error:
            self._failure = "Unreachable", str(error) or type(error).__name__
        except BufferError:
            self._failure = "BadResponse", f"more than {self._max_bytes} bytes (expected: a shorter response; check the URL, or raise max_response_bytes)"

    def run(self) -> Generator["Exchange", None, tuple[int, Any]]:
        yield self
        if self._failure:
            raise _AttemptError(self._failure[0], "unknown" if self._may_have_run else "unsent", f"{self.request.url}: {self._failure[1]}")
        return self.response.status_code, parse_json(self._body)


class Cluster:
    """The nodes that a client calls. Threads may share it: a race only changes which node is tried first."""

    def __init__(self, urls: str | Sequence[str], token: str | None, timeout: float, max_bytes: int) -> None:
        given = [_node_url(url) for url in (urls if isinstance(urls, Sequence) and not isinstance(urls, str) else [urls])]
        if not (given and all(given)):
            raise ValueError("urls: invalid (expected: one or more like http://10.0.0.1:3000, without password or query)")
        if token and not re.fullmatch("[!-~]+", token):
            raise ValueError("token: invalid (expected: the api_token, without spaces or line ends)")
        if not (0 < timeout <= 86_400 and max_bytes >= 1):
            raise ValueError(f"timeout: {timeout}, max_response_bytes: {max_bytes} (expected: both above 0, and at most 86400 seconds)")
        self._urls, self._timeout, self._max_bytes, self._preferred = [url for url in given if url], timeout, max_bytes, 0
        self._headers = {"content-type": "application/json", **({"authorization": f"Bearer {token}"} if token else {})}
        self._listed: list[str | None] = []

    def call(self, operation: Operation, request: Mapping[str, object]) -> Generator[Exchange, None, Any]:
        count, first, messages = len(self._urls), self._preferred, []
        if operation.per_node and count > 1 and request.get("local") is not False:
            raise ValueError(f"{operation.target} concerns one node, but this client has {count} URLs (expected: a client with only that node's URL)")
        body = json.dumps(request, ensure_ascii=False, allow_nan=False).encode() if request else b""
        for index in range(first, first + count):
            try:
                if count > 1:
                    yield from self._check_ready(self._urls[index % count])
                return (yield from self._follow(self._urls[index % count], operation, body))
            except _AttemptError as failure:
                messages.append(str(failure))
                code, may_have_run = failure.code, failure.outcome == "unknown" and not operation.read_only
                if failure.outcome != "refused":
                    self._preferred = (index + 1) % count
                if may_have_run or failure.outcome == "refused":
                    break
        effect = "may have run; check before you repeat it" if may_have_run else "failed and changed nothing"
        raise ApiError(f"{operation.target} {effect}. {'; '.join(messages)}", code, may_have_run)

    def _check_ready(self, node: str) -> Generator[Exchange, None, None]:
        """Skips a node that hangs before it gets a command, and one outside its cluster, which knows only its own clients."""
        status, health = yield from Exchange(httpx.Request("GET", f"{node}health"), self._timeout, self._max_bytes).run()
        if (state := _field(health, "state")) != "ready":
            raise _AttemptError("NotReady", "unsent", f"{node}health: {state or status} (expected: the state ready)")

    def _follow(self, node: str, operation: Operation, body: bytes) -> Generator[Exchange, None, Any]:
        for _ in range(_MAX_REDIRECTS + 1):
            exchange = self._post(node, operation.target, body, _SLOW_SECONDS * operation.slow, is_command=True)
            status, value = yield from exchange.run()
            if status != httpx.codes.TEMPORARY_REDIRECT:
                return _result(node, status, value)
            target = _node_url(exchange.response.headers.get("location"))
            if not (target and (yield from self._trusts(node, target))):
                expected = "one of this client's URLs, or the cluster_api_url of a connected node, and no change from https to http"
                raise _AttemptError("BadRedirect", "unsent", f"{node} redirects to {target or 'an invalid URL'} (expected: {expected})")
            node = target
        raise _AttemptError("BadRedirect", "unsent", f"{node}: a redirect loop (expected: each node's own URL in its cluster_api_url)")

    def _trusts(self, node: str, target: str) -> Generator[Exchange, None, bool]:
        if target in self._urls or (node.startswith("https:") and not target.startswith("https:")):
            return target in self._urls
        if target not in self._listed:
            _, nodes = yield from self._post(node, "Sora_20211215.ListClusterNodes", b"", 0, is_command=False).run()
            self._listed = [_node_url(_field(each, "cluster_api_url")) for each in nodes] if isinstance(nodes, list) else []
        return target in self._listed

    def _post(self, node: str, target: str, body: bytes, more_seconds: float, *, is_command: bool) -> Exchange:
        request = httpx.Request("POST", node, headers={**self._headers, "x-sora-target": target}, content=body)
        return Exchange(request, self._timeout + more_seconds, self._max_bytes, is_command=is_command)


def _result(node: str, status: int, value: Any) -> Any:
    if status == httpx.codes.OK and value is not _NOT_JSON:
        return value
    if not isinstance(code := _field(value, "error_type"), str):
        raise _AttemptError("BadResponse", "unknown", f"{node}: status {status} (expected: JSON from a node's api_port)")
    # The rest of a parameter error repeats the request, which may hold secrets.
    reason = reasons[0] if isinstance(reasons := value.get("error_reason"), list) and reasons else reasons
    detail = f"{reason.get('error')} {json.dumps(path)}" if (path := _field(reason, "path")) is not None else _field(reason, "message") or f"status {status}"
    raise _AttemptError(code, "unknown" if httpx.codes.is_server_error(status) or code in _UNDECIDED else "refused", f"{node}: {detail}")
