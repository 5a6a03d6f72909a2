/*
 * floor - the work that no SFU can avoid: receive a packet, decrypt it, encrypt it for each receiver and send it.
 * No ICE, DTLS, RTCP, header rewriting or history. It batches as Starling does, so the difference is Starling's own work.
 *
 * usage: floor ADDRESS
 * Prints its UDP port, reads a line "ROOM PORT RECEIVES KEYS" for each client at ADDRESS, and forwards once stdin has ended.
 * KEYS is what a DTLS handshake would export, in hex: the client's key, the server's, the client's salt, the server's.
 */
#define _GNU_SOURCE
#include <err.h>
#include <netinet/udp.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include "rtc.h"
#include "srtp.h"

enum { BATCH = 64, MTU = 1500, MAX_SEGMENTS = 40, MAX_ROOMS = 4096, TRACKS = 2 };
enum { BUSY_DATAGRAMS = 3000, GATHER_MICROS = 800 }; /* as in Starling's Gathering */

/* A context for each key: the shared one of srtp.h would expand the key for every packet. */
typedef struct { EVP_CIPHER_CTX *gcm; uint8_t salt[12]; } cipher;
typedef struct { uint32_t ssrc; uint64_t index; } track;
typedef struct client { struct sockaddr_in address; cipher in, out; track tracks[TRACKS]; int room; struct client *next; } client;
typedef struct packet { uint8_t bytes[MTU], iv[12]; int header, length; struct sockaddr_in source; client *sender; struct packet *next; } packet;
typedef struct { client *receivers; packet *first, *last; } room;

static int fd;
static client *by_port[65536];
static room rooms[MAX_ROOMS];

static struct mmsghdr messages[BATCH];
static struct iovec vectors[BATCH];
static union { struct cmsghdr header; char space[CMSG_SPACE(sizeof(uint16_t))]; } controls[BATCH];
static uint8_t outgoing[BATCH * MAX_SEGMENTS * MTU];
static int queued, used;

static void flush(void) {
  for (int from = 0, sent; from < queued; from += sent) if ((sent = sendmmsg(fd, messages + from, queued - from, 0)) < 0) err(1, "sendmmsg");
  queued = used = 0;
}

/* Space for a datagram. Consecutive ones of equal size to one client form one GSO message, whose last segment may be shorter. */
static uint8_t *enqueue(client *to, int length) {
  static uint16_t segment, segments;
  struct msghdr *m = queued ? &messages[queued - 1].msg_hdr : NULL;
  if (m && m->msg_name == &to->address && length <= segment && m->msg_iov->iov_len % segment == 0 && segments < MAX_SEGMENTS) {
    struct cmsghdr *c = m->msg_control = &controls[queued - 1];
    *c = (struct cmsghdr){.cmsg_len = CMSG_LEN(sizeof segment), .cmsg_level = SOL_UDP, .cmsg_type = UDP_SEGMENT};
    memcpy(CMSG_DATA(c), &segment, sizeof segment);
    m->msg_controllen = sizeof controls[0];
    m->msg_iov->iov_len += length;
    segments++;
  } else {
    if (queued == BATCH) flush();
    vectors[queued] = (struct iovec){outgoing + used, length};
    messages[queued].msg_hdr = (struct msghdr){.msg_name = &to->address, .msg_namelen = sizeof to->address, .msg_iov = &vectors[queued], .msg_iovlen = 1};
    queued++;
    segment = length;
    segments = 1;
  }
  used += length;
  return outgoing + used - length;
}

/* Encrypts or decrypts the payload into the packet at `to`, leaving the tag to the caller. */
static void transform(const cipher *c, const packet *p, uint8_t *to) {
  uint8_t iv[12];
  int n;
  for (int i = 0; i < 12; i++) iv[i] = p->iv[i] ^ c->salt[i];
  EVP_CipherInit_ex(c->gcm, NULL, NULL, NULL, iv, -1);
  EVP_CipherUpdate(c->gcm, NULL, &n, p->bytes, p->header);
  EVP_CipherUpdate(c->gcm, to + p->header, &n, p->bytes + p->header, p->length - p->header);
}

/* Returns whether the datagram is authentic RTP from a client. */
static int unprotect(packet *p, int length) {
  uint8_t *b = p->bytes;
  client *c = p->sender = by_port[p->source.sin_port];
  int n, is_rtcp = b[1] >= 192 && b[1] <= 223;
  p->length = length - TAG;
  if (!c || is_rtcp || (p->header = rtp_header_length(b, length)) > p->length) return 0;
  track *t = c->tracks;
  while (t->ssrc && t->ssrc != get32(b + 8)) if (++t == c->tracks + TRACKS) return 0;
  uint64_t index = t->ssrc ? t->index + (int16_t)(get16(b + 2) - t->index) : get16(b + 2);
  memcpy(p->iv + 2, b + 8, 4); /* RFC 7714 8.1 */
  put32(p->iv + 6, index >> 16);
  put16(p->iv + 10, index);
  transform(&c->in, p, b);
  EVP_CIPHER_CTX_ctrl(c->in.gcm, EVP_CTRL_AEAD_SET_TAG, TAG, b + p->length);
  if (EVP_CipherFinal_ex(c->in.gcm, b + p->length, &n) <= 0) return 0;
  *t = (track){get32(b + 8), index};
  return 1;
}

/* Receiver by receiver, so that GSO can join the packets of each. */
static void forward(room *r) {
  for (client *c = r->receivers; c; c = c->next) for (packet *p = r->first; p; p = p->next) {
    if (p->sender == c) continue;
    uint8_t *b = memcpy(enqueue(c, p->length + TAG), p->bytes, p->header);
    int n;
    transform(&c->out, p, b);
    EVP_CipherFinal_ex(c->out.gcm, b + p->length, &n);
    EVP_CIPHER_CTX_ctrl(c->out.gcm, EVP_CTRL_AEAD_GET_TAG, TAG, b + p->length);
  }
  r->first = NULL;
}

static void serve(void) {
  static packet packets[BATCH];
  struct mmsghdr in[BATCH];
  struct iovec buffers[BATCH];
  for (int i = 0; i < BATCH; i++) {
    buffers[i] = (struct iovec){packets[i].bytes, MTU};
    in[i].msg_hdr = (struct msghdr){.msg_name = &packets[i].source, .msg_namelen = sizeof packets[i].source, .msg_iov = &buffers[i], .msg_iovlen = 1};
  }
  for (uint64_t second = mono(), received = 0, busy = 0;;) {
    room *active[BATCH];
    int count = recvmmsg(fd, in, BATCH, MSG_WAITFORONE, NULL), nactive = 0;
    if (count < 0) err(1, "recvmmsg");
    for (int i = 0; i < count; i++) {
      packet *p = &packets[i];
      if (!unprotect(p, in[i].msg_len)) continue;
      room *r = &rooms[p->sender->room];
      if (r->first) r->last->next = p;
      else { r->first = p; active[nactive++] = r; }
      r->last = p;
      p->next = NULL;
    }
    for (int i = 0; i < nactive; i++) forward(active[i]);
    flush();
    received += count;
    if (mono() - second >= NSEC) { busy = received > BUSY_DATAGRAMS; received = 0; second = mono(); }
    if (busy && count < BATCH) usleep(GATHER_MICROS);
  }
}

static void set_key(cipher *c, const uint8_t *master_key, const uint8_t *master_salt, int encrypts) {
  srtp_key k;
  srtp_derive(&k, master_key, master_salt, RTP_LABEL);
  memcpy(c->salt, k.salt, sizeof k.salt);
  EVP_CipherInit_ex(c->gcm = EVP_CIPHER_CTX_new(), EVP_aes_128_gcm(), NULL, k.key, NULL, encrypts);
}

static void add_client(const char *line, struct sockaddr_in address) {
  unsigned number, port, receives;
  char hex[128];
  uint8_t keys[56];
  size_t n;
  if (sscanf(line, "%u %u %u %127s", &number, &port, &receives, hex) != 4 || number >= MAX_ROOMS || port > 65535
      || !OPENSSL_hexstr2buf_ex(keys, sizeof keys, &n, hex, 0) || n != sizeof keys)
    errx(2, "expected a room below %d, a port, 0 or 1, and %zu bytes in hex, but got: %s", MAX_ROOMS, sizeof keys, line);
  address.sin_port = htons(port);
  client *c = by_port[address.sin_port] = calloc(1, sizeof *c);
  c->address = address;
  c->room = number;
  set_key(&c->in, keys, keys + 32, 0);
  set_key(&c->out, keys + 16, keys + 44, 1);
  if (receives) { c->next = rooms[number].receivers; rooms[number].receivers = c; }
}

int main(int argc, char **argv) {
  struct sockaddr_in address = {.sin_family = AF_INET};
  socklen_t size = sizeof address;
  int buffer = 4 << 20;
  if (argc != 2 || inet_pton(AF_INET, argv[1], &address.sin_addr) != 1) errx(2, "expected an IPv4 address; run it by bench.mjs --sfu floor");
  prctl(PR_SET_PDEATHSIG, SIGTERM); /* it ends with its driver, however that ends */
  fd = socket(AF_INET, SOCK_DGRAM, 0);
  if (setsockopt(fd, SOL_SOCKET, SO_RCVBUFFORCE, &buffer, sizeof buffer)) setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &buffer, sizeof buffer);
  if (bind(fd, (void *)&address, size) || getsockname(fd, (void *)&address, &size)) err(1, "bind %s", argv[1]);
  out("%d", ntohs(address.sin_port));
  for (char line[256]; fgets(line, sizeof line, stdin);) add_client(line, address);
  serve();
}
