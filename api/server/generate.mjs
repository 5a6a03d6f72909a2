// Generates the types and operations of a backend library from docs/openapi-typed.json.
// usage: node generate.mjs java|typescript|python DIRECTORY
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'

const [language, directory] = process.argv.slice(2)
const description = JSON.parse(readFileSync(new URL('../../docs/openapi-typed.json', import.meta.url)))
const { Error: _, Webhook: webhook, ...schemas } = description.components.schemas
const nameOf = (ref) => ref.split('/').pop()
const events = webhook.oneOf.map((each) => nameOf(each.$ref))
const operations = Object.values(description.paths).map(({ post }) => ({
  method: post.operationId,
  target: post.summary,
  request: post.requestBody?.content['application/json'].schema,
  needsRequest: post.requestBody?.required,
  response: post.responses[200].content['application/json'].schema,
  traits: { readOnly: post['x-read-only'], perNode: post['x-per-node'], slow: post['x-slow'] },
}))

const fieldsOf = ({ properties, required = [] }) =>
  Object.entries(properties).map(([key, schema]) => ({ key, schema, required: required.includes(key) }))
const comment = (text) => (text ? `/** ${text} */ ` : '')
const lines = (items, line) => items.map(line).join('\n')

function write(file, code) {
  const path = join(directory, file)
  const text = `${language === 'python' ? '#' : '//'} Generated from docs/openapi-typed.json. Do not edit.\n${code}\n`
  mkdirSync(dirname(path), { recursive: true })
  // An unchanged file keeps its time, so Maven does not compile it again.
  if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text)
}

function tsType(schema) {
  if (schema.$ref) return nameOf(schema.$ref)
  if (schema.enum) return schema.enum.map((value) => `'${value}'`).join(' | ')
  if (schema.type === 'array') return `Array<${tsType(schema.items)}>`
  if (schema.type === 'object') return `Record<string, ${tsType(schema.additionalProperties)}>`
  return (schema.type ?? 'unknown').replace('integer', 'number') + (schema.nullable ? ' | null' : '')
}

function typescript() {
  const field = ({ key, schema, required }) => `  ${comment(schema.description)}${key}${required ? '' : '?'}: ${tsType(schema)}`
  const type = ([name, schema]) => `${comment(schema.description)}export interface ${name} {\n${lines(fieldsOf(schema), field)}\n}`
  const method = ({ method, target, request, needsRequest, response, traits }) => `
  /** ${target} */
  ${method}(${request ? `request${needsRequest ? '' : '?'}: ${tsType(request)}` : ''}): Promise<${tsType(response)}> {
    return this.call(${JSON.stringify({ target, ...traits })}${request ? ', request' : ''})
  }`
  write('generated.ts', `${lines(Object.entries(schemas), type)}
${comment(webhook.description)}export type Webhook = ${events.join(' | ')}
export interface Operation { target: string, readOnly: boolean, perNode: boolean, slow: boolean }
export abstract class Operations {
  protected abstract call<T>(operation: Operation, request?: object): Promise<T>
${lines(operations, method)}
}`)
}

function javaType(schema) {
  if (schema.$ref) return nameOf(schema.$ref)
  if (schema.type === 'array') return `List<${javaType(schema.items)}>`
  if (schema.type === 'object') return `Map<String, ${javaType(schema.additionalProperties)}>`
  return { string: 'String', integer: 'Long', number: 'Double', boolean: 'Boolean' }[schema.type] ?? 'Object'
}
const unboxed = (schema) => javaType(schema).replace(/^(Long|Double|Boolean)$/, (name) => name.toLowerCase())
const camelCase = (key) => key.replace(/_(.)/g, (_, letter) => letter.toUpperCase())

/** The names of a type and of all types inside it. */
const closure = (name) => [name, ...(JSON.stringify(schemas[name]).match(/(?<=schemas\/)\w+/g) ?? []).flatMap(closure)]

/** Without these claims a token is a guest's, for any role, so their setters refuse null. */
const RESTRICTING = ['Grant.sub', 'Grant.role']

/** A type that applications send has a constructor with its required fields. */
function javaClass(name, sent) {
  const base = events.includes(name) ? 'WebhookEnvelope' : 'Model'
  const fields = fieldsOf(schemas[name]).filter(({ key }) => !schemas[base]?.properties[key])
  const parameters = fields.filter(({ required }) => required && sent)
  const members = ({ key, schema, required }) => {
    const id = camelCase(key)
    const type = required && !schema.nullable ? unboxed(schema) : `@Nullable ${javaType(schema)}`
    const doc = comment(schema.enum ? `One of: ${schema.enum.join(', ')}.` : schema.description)
    const value = RESTRICTING.includes(`${name}.${key}`) ? `restriction("${key}", value)` : 'value'
    return `
    @JsonProperty("${key}") ${required ? '' : '@JsonInclude(JsonInclude.Include.NON_NULL) '}private ${type} ${id};
    ${doc}public ${type} ${id}() { return ${id}; }
    ${doc}public ${name} ${id}(${unboxed(schema)} value) { this.${id} = ${value}; return this; }`
  }
  const constructors = `
    private ${name}() {}
    public ${name}(${parameters.map(({ key, schema }) => `${unboxed(schema)} ${camelCase(key)}`).join(', ')}) {
${lines(parameters, ({ key }) => `        this.${camelCase(key)} = ${camelCase(key)};`)}
    }`
  return `package starling.server.model;
import com.fasterxml.jackson.annotation.*;
import java.util.*;
import org.jspecify.annotations.*;
${comment(schemas[name].description)}@NullMarked public class ${name} extends ${base} {${parameters.length ? constructors : ''}
${lines(fields, members)}
}`
}

function java() {
  const requests = operations.filter(({ request }) => request).map(({ request }) => javaType(request))
  const sent = ['Grant', 'AuthReply', 'SessionReply', ...requests].flatMap(closure)
  for (const name in schemas) write(`starling/server/model/${name}.java`, javaClass(name, sent.includes(name)))
  const overloads = ({ request, needsRequest }) => [...(request ? [`${javaType(request)} request`] : []), ...(needsRequest ? [] : [''])]
  const methods = (operation) => lines(overloads(operation), (parameter) => `
    /** ${operation.target} */
    public ${javaType(operation.response)} ${operation.method}(${parameter}) {
        return call(new Operation("${operation.target}", ${Object.values(operation.traits).join(', ')}),
                ${parameter ? 'request' : 'null'}, new TypeReference<${javaType(operation.response)}>() {});
    }`)
  write('starling/server/Operations.java', `package starling.server;
import com.fasterxml.jackson.core.type.TypeReference;
import java.util.*;
import org.jspecify.annotations.*;
import starling.server.model.*;
@NullMarked public abstract class Operations {
    record Operation(String target, boolean readOnly, boolean perNode, boolean slow) {}
    abstract <T> T call(Operation operation, @Nullable Model request, TypeReference<T> type);
${lines(operations, methods)}
}`)
  write('starling/server/EventTypes.java', `package starling.server;
import starling.server.model.*;
final class EventTypes {
    static Class<? extends WebhookEnvelope> of(String type) {
        return switch (type) {
${lines(Object.entries(webhook.discriminator.mapping), ([type, ref]) => `            case "${type}" -> ${nameOf(ref)}.class;`)}
            default -> WebhookEnvelope.class;
        };
    }
}`)
}

function pyType(schema) {
  if (schema.$ref) return nameOf(schema.$ref)
  if (schema.enum) return `Literal[${schema.enum.map((value) => `'${value}'`).join(', ')}]`
  if (schema.type === 'array') return `list[${pyType(schema.items)}]`
  if (schema.type === 'object') return `dict[str, ${pyType(schema.additionalProperties)}]`
  return ({ string: 'str', integer: 'int', number: 'float', boolean: 'bool' }[schema.type] ?? 'Any') + (schema.nullable ? ' | None' : '')
}

/** The call syntax of TypedDict also takes keys that are Python keywords. */
function python() {
  const note = (text) => (text ? `  # ${text}` : '')
  const field = ({ key, schema, required }) => `    "${key}": ${required ? '' : 'Not'}Required["${pyType(schema)}"],${note(schema.description)}`
  const type = ([name, schema]) => `${name} = TypedDict("${name}", {${note(schema.description)}\n${lines(fieldsOf(schema), field)}\n})`
  write('types.py', `from typing import Any, Literal, NotRequired, Required, TypedDict\n${lines(Object.entries(schemas), type)}\nWebhook = ${events.join(' | ')}`)
  const client = (name, def, call) => `class ${name}:
    ${def} _call(self, operation: Operation, request: Mapping[str, object]) -> Any:
        raise NotImplementedError
${lines(operations, ({ method, target, request, response, traits }) => `
    ${def} ${method.replace(/[A-Z]/g, '_$&').toLowerCase()}(self, /${request ? `, **request: Unpack[${pyType(request)}]` : ''}) -> ${pyType(response)}:
        """${target}"""
        operation = Operation("${target}", ${Object.values(traits).map((trait) => (trait ? 'True' : 'False')).join(', ')})
        return cast("${pyType(response)}", ${call}(operation, ${request ? 'request' : '{}'}))`)}`
  write('_operations.py', `from collections.abc import Mapping
from typing import Any, Literal, NamedTuple, Unpack, cast
from .types import ${Object.keys(schemas).join(', ')}
Operation = NamedTuple("Operation", [("target", str), ("read_only", bool), ("per_node", bool), ("slow", bool)])
${client('Operations', 'def', 'self._call')}
${client('AsyncOperations', 'async def', 'await self._call')}`)
}

const generators = { java, typescript, python }
generators[language]()
