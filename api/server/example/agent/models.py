"""Downloads the models from Hugging Face, once."""

import json
import shutil
from pathlib import Path

import numpy as np
from ctranslate2.specs import WhisperSpec
from huggingface_hub import cached_assets_path, hf_hub_download
from safetensors.numpy import load_file
from tokenizers import Tokenizer


def voice() -> Path:
    hf_hub_download("rhasspy/piper-voices", (model := "en/en_US/ljspeech/medium/en_US-ljspeech-medium.onnx") + ".json")
    return Path(hf_hub_download("rhasspy/piper-voices", model))


def whisper() -> Path:
    """Converts OpenAI's weights for faster-whisper. Its own converter would need PyTorch, which is several gigabytes."""
    directory = cached_assets_path("starling-example", "whisper-tiny")
    if (directory / "tokenizer.json").exists():
        return directory
    model, options, tokenizer = (hf_hub_download("openai/whisper-tiny", file) for file in ("model.safetensors", "generation_config.json", "tokenizer.json"))
    weights, config, spec = load_file(model), json.loads(Path(options).read_text()), WhisperSpec(4, 6, 4, 6)  # layers and heads

    def fill(target: object, *names: str) -> None:
        """Joins the named tensors. Attention keys have no bias."""
        parts = [(weight := weights[f"model.{name}.weight"], weights.get(f"model.{name}.bias", np.zeros(len(weight), weight.dtype))) for name in names]
        for field, tensors in zip(("gamma", "beta") if hasattr(target, "gamma") else ("weight", "bias"), zip(*parts, strict=True), strict=True):
            setattr(target, field, np.concatenate(tensors))

    for side, stack in ("encoder", spec.encoder), ("decoder", spec.decoder):
        stack.position_encodings.encodings = weights[f"model.{side}.embed_positions.weight"]
        fill(stack.layer_norm, f"{side}.layer_norm")
        for number, layer in enumerate(stack.layer):
            at = f"{side}.layers.{number}"
            for target, name in (layer.ffn.linear_0, "fc1"), (layer.ffn.linear_1, "fc2"), (layer.ffn.layer_norm, "final_layer_norm"):
                fill(target, f"{at}.{name}")
            cross = [(layer.attention, "encoder_attn", ["q", "k v", "out"])] if side == "decoder" else []
            for attention, name, groups in [(layer.self_attention, "self_attn", ["q k v", "out"]), *cross]:
                fill(attention.layer_norm, f"{at}.{name}_layer_norm")
                for linear, group in zip(attention.linear, groups, strict=True):
                    fill(linear, *(f"{at}.{name}.{part}_proj" for part in group.split()))
    fill(spec.encoder.conv1, "encoder.conv1")
    fill(spec.encoder.conv2, "encoder.conv2")
    spec.decoder.embeddings.weight = spec.decoder.projection.weight = weights["model.decoder.embed_tokens.weight"]
    vocabulary = {number: token for token, number in Tokenizer.from_file(tokenizer).get_vocab().items()}
    spec.register_vocabulary([vocabulary.get(number, f"<|{number}|>") for number in range(spec.get_vocabulary_size())])
    spec.config.suppress_ids, spec.config.suppress_ids_begin = config["suppress_tokens"], config["begin_suppress_tokens"]
    spec.config.lang_ids = sorted(config["lang_to_id"].values())
    spec.validate()
    spec.optimize("int8")
    spec.save(str(directory))
    shutil.copy(tokenizer, directory / "tokenizer.json")
    return directory
