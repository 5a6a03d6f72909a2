/*
 * What the load client and the floor have in common: clock, lines on
 * stdout, histograms, the certificate of all their clients, STUN messages.
 */
#include <arpa/inet.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <openssl/rand.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <zlib.h>

#define NSEC 1000000000ull
#define HB 1024

static SSL_CTX *ctx;
static char fingerprint[128];

static uint64_t mono(void) { struct timespec t; clock_gettime(CLOCK_MONOTONIC, &t); return t.tv_sec * NSEC + t.tv_nsec; }
static uint64_t real(void) { struct timespec t; clock_gettime(CLOCK_REALTIME, &t); return t.tv_sec * NSEC + t.tv_nsec; }

static void out(const char *f, ...) {
  va_list a; va_start(a, f); vprintf(f, a); va_end(a); putchar('\n'); fflush(stdout);
}

/* ---------- histograms: log-linear, about 3 % ---------- */
typedef struct { uint64_t b[HB], n, max; } hist;
static int hidx(uint64_t ns) {
  uint64_t v = ns / 250; int e, i;
  if (v < 64) return (int)v;
  e = 63 - __builtin_clzll(v);
  i = 64 + (e - 6) * 32 + (int)((v >> (e - 5)) & 31);
  return i < HB ? i : HB - 1;
}
static double hval(int i) {
  if (i < 64) return i * 0.25;
  int e = (i - 64) / 32 + 6, s = (i - 64) % 32;
  return (double)((1ull << e) + ((uint64_t)s << (e - 5))) * 0.25;
}
static void hadd(hist *h, uint64_t ns) { h->b[hidx(ns)]++; h->n++; if (ns > h->max) h->max = ns; }
static double hq(hist *h, double q) {
  uint64_t want = (uint64_t)(q * h->n), c = 0;
  if (!h->n) return 0;
  for (int i = 0; i < HB; i++) { c += h->b[i]; if (c > want) return hval(i); }
  return h->max / 1000.0;
}

/* ---------- certificate ---------- */
static void make_ctx(const char *profiles) {
  EVP_PKEY *k = EVP_EC_gen("P-256");
  X509 *x = X509_new();
  X509_set_version(x, 2);
  ASN1_INTEGER_set(X509_get_serialNumber(x), 1);
  X509_gmtime_adj(X509_getm_notBefore(x), -86400);
  X509_gmtime_adj(X509_getm_notAfter(x), 86400 * 30);
  X509_set_pubkey(x, k);
  X509_NAME *n = X509_get_subject_name(x);
  X509_NAME_add_entry_by_txt(n, "CN", MBSTRING_ASC, (const unsigned char *)"sfuload", -1, -1, 0);
  X509_set_issuer_name(x, n);
  X509_sign(x, k, EVP_sha256());
  unsigned char md[64]; unsigned len;
  X509_digest(x, EVP_sha256(), md, &len);
  char *p = fingerprint;
  for (unsigned i = 0; i < len; i++) p += sprintf(p, "%s%02X", i ? ":" : "", md[i]);
  ctx = SSL_CTX_new(DTLS_method());
  SSL_CTX_set_min_proto_version(ctx, DTLS1_2_VERSION);
  SSL_CTX_use_certificate(ctx, x);
  SSL_CTX_use_PrivateKey(ctx, k);
  SSL_CTX_set_verify(ctx, SSL_VERIFY_PEER, NULL);
  SSL_CTX_set_cipher_list(ctx, "ECDHE+AESGCM:ECDHE+AES:AES128-SHA:!aNULL");
  if (SSL_CTX_set_tlsext_use_srtp(ctx, profiles)) { fprintf(stderr, "bad SRTP profile list\n"); exit(2); }
}
static int verify_any(X509_STORE_CTX *c, void *a) { (void)c; (void)a; return 1; }

/* ---------- STUN ---------- */
static void put16(uint8_t *p, unsigned v) { p[0] = v >> 8; p[1] = v; }
static void put32(uint8_t *p, uint32_t v) { p[0] = v >> 24; p[1] = v >> 16; p[2] = v >> 8; p[3] = v; }
static unsigned get16(const uint8_t *p) { return p[0] << 8 | p[1]; }
static uint32_t get32(const uint8_t *p) { return (uint32_t)p[0] << 24 | p[1] << 16 | p[2] << 8 | p[3]; }

static int stun_attr(uint8_t *m, int n, int type, const void *v, int len) {
  put16(m + n, type); put16(m + n + 2, len); memcpy(m + n + 4, v, len);
  while (len & 3) m[n + 4 + len++] = 0;
  return n + 4 + len;
}
static int stun_integrity(uint8_t *m, int n, const void *key, int keylen) {
  uint8_t mac[20]; unsigned l;
  put16(m + 2, n - 20 + 24);
  HMAC(EVP_sha1(), key, keylen, m, n, mac, &l);
  return stun_attr(m, n, 0x0008, mac, 20);
}
static int stun_finish(uint8_t *m, int n, const char *pwd) {
  n = stun_integrity(m, n, pwd, strlen(pwd));
  put16(m + 2, n - 20 + 8);
  uint8_t c[4]; put32(c, crc32(0, m, n) ^ 0x5354554e);
  return stun_attr(m, n, 0x8028, c, 4);
}
/* Finds an attribute; its length goes to *len. */
static const uint8_t *stun_find(const uint8_t *b, int n, unsigned type, int *len) {
  for (int o = 20; o + 4 <= n;) {
    int l = get16(b + o + 2);
    if (o + 4 + l > n) break;
    if (get16(b + o) == type) { *len = l; return b + o + 4; }
    o += 4 + ((l + 3) & ~3);
  }
  return NULL;
}
/* Requests and answers of ICE (RFC 8445): their length. */
static int ice_request(uint8_t *m, const char *rufrag, const char *lufrag, uint64_t tiebreak, int controlling, const char *rpwd) {
  uint8_t t[8]; char u[700];
  memset(m, 0, 20);
  put16(m, 1); put32(m + 4, 0x2112A442); RAND_bytes(m + 8, 12);
  int n = 20, l = snprintf(u, sizeof u, "%s:%s", rufrag, lufrag);
  n = stun_attr(m, n, 0x0006, u, l);
  put32(t, 0x6e7f1eff); n = stun_attr(m, n, 0x0024, t, 4);
  memcpy(t, &tiebreak, 8);
  n = stun_attr(m, n, controlling ? 0x802a : 0x8029, t, 8);
  if (controlling) n = stun_attr(m, n, 0x0025, t, 0);
  return stun_finish(m, n, rpwd);
}
static int ice_response(uint8_t *m, const uint8_t *request, const struct sockaddr_in *from, const char *lpwd) {
  uint8_t x[8];
  memset(m, 0, 20);
  put16(m, 0x0101); memcpy(m + 4, request + 4, 16);
  x[0] = 0; x[1] = 1;
  put16(x + 2, ntohs(from->sin_port) ^ 0x2112);
  put32(x + 4, ntohl(from->sin_addr.s_addr) ^ 0x2112A442);
  return stun_finish(m, stun_attr(m, 20, 0x0020, x, 8), lpwd);
}
