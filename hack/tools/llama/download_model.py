"""Downloads SmolLM2-Instruct and writes it in llama.cpp's GGUF format. Usage: download_model.py PATH SIZE

llama.cpp's own converter is not part of the conda package and requires PyTorch.
"""

import json
import pathlib
import sys

import gguf
import huggingface_hub
import numpy
import safetensors

formats = gguf.GGMLQuantizationType
# The revision and the quantization of each size.
MODELS = {
    "135M": ("12fd25f77366fa6b3b4b768ec3050bf629380bac", formats.Q8_0),
    "1.7B": ("31b70e2e869a7173562077fd711b654946d38674", formats.Q4_0),
}

path, size = sys.argv[1:]
if size not in MODELS:
    sys.exit(f"the size must be one of: {', '.join(MODELS)}")
revision, quantization = MODELS[size]

model_dir = pathlib.Path(huggingface_hub.snapshot_download(
    f"HuggingFaceTB/SmolLM2-{size}-Instruct",
    revision=revision,
    allow_patterns=["config.json", "tokenizer*.json", "model.safetensors"],
))
config = json.loads((model_dir / "config.json").read_bytes())
tokenizer = json.loads((model_dir / "tokenizer.json").read_bytes())

writer = gguf.GGUFWriter(path, "llama")
writer.add_block_count(config["num_hidden_layers"])
writer.add_context_length(config["max_position_embeddings"])
writer.add_embedding_length(config["hidden_size"])
writer.add_feed_forward_length(config["intermediate_size"])
writer.add_head_count(config["num_attention_heads"])
writer.add_head_count_kv(config["num_key_value_heads"])
writer.add_layer_norm_rms_eps(config["rms_norm_eps"])
writer.add_rope_freq_base(config["rope_theta"])

vocabulary = tokenizer["model"]["vocab"]
tokens = sorted(vocabulary, key=vocabulary.get)
special = {token["content"] for token in tokenizer["added_tokens"]}
writer.add_tokenizer_model("gpt2")
writer.add_tokenizer_pre("smollm")
writer.add_token_list(tokens)
writer.add_token_types([gguf.TokenType.CONTROL if token in special else gguf.TokenType.NORMAL for token in tokens])
gguf.SpecialVocab(model_dir, load_merges=True).add_to_gguf(writer)

names = gguf.get_tensor_name_map(gguf.MODEL_ARCH.LLAMA, config["num_hidden_layers"])
head_size = config["hidden_size"] // config["num_attention_heads"]
for name, tensor in sorted(safetensors.deserialize((model_dir / "model.safetensors").read_bytes())):
    weights = gguf.dequantize(numpy.frombuffer(tensor["data"], numpy.uint8), formats.BF16).reshape(tensor["shape"])
    if name.endswith(("q_proj.weight", "k_proj.weight")):
        # llama.cpp expects the two halves of each attention head to be interleaved.
        weights = weights.reshape(-1, 2, head_size // 2, weights.shape[1]).swapaxes(1, 2).reshape(weights.shape)
    stored_as = quantization if weights.ndim == 2 else formats.F32
    if name.endswith("embed_tokens.weight"):
        stored_as = formats.Q8_0  # this is also the output layer, which needs more precision
    writer.add_tensor(names.get_name(name, [".weight"]), gguf.quantize(weights, stored_as), raw_dtype=stored_as)

writer.write_header_to_file()
writer.write_kv_data_to_file()
writer.write_tensors_to_file()
writer.close()
