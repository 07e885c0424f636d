#!/usr/bin/env python3
"""minilm.py FILE downloads all-MiniLM-L6-v2 from Hugging Face, and writes it as GGUF for `llama-server`.

It needs `pip install gguf huggingface_hub safetensors`. The tests and the benchmark of search by meaning use
the file if EMBEDDINGS_MODEL names it.
"""

import json
import re
import sys
from pathlib import Path

import gguf
from huggingface_hub import hf_hub_download
from safetensors.numpy import load_file

MODEL = "sentence-transformers/all-MiniLM-L6-v2"
# The names of BERT's layers in llama.cpp. The pooler isn't needed, because the tokens' vectors are averaged.
LAYERS = {
    "embeddings.word_embeddings": "token_embd", "embeddings.position_embeddings": "position_embd",
    "embeddings.token_type_embeddings": "token_types", "embeddings.LayerNorm": "token_embd_norm",
    "attention.self.query": "attn_q", "attention.self.key": "attn_k", "attention.self.value": "attn_v",
    "attention.output.dense": "attn_output", "attention.output.LayerNorm": "attn_output_norm",
    "intermediate.dense": "ffn_up", "output.dense": "ffn_down", "output.LayerNorm": "layer_output_norm",
}


def main(path):
    config, vocabulary, weights = (
        Path(hf_hub_download(MODEL, name)) for name in ("config.json", "vocab.txt", "model.safetensors"))
    config, words = json.loads(config.read_text()), vocabulary.read_text().split("\n")[:-1]
    writer = gguf.GGUFWriter(path, "bert")
    writer.add_context_length(config["max_position_embeddings"])
    writer.add_embedding_length(config["hidden_size"])
    writer.add_feed_forward_length(config["intermediate_size"])
    writer.add_block_count(config["num_hidden_layers"])
    writer.add_head_count(config["num_attention_heads"])
    writer.add_layer_norm_eps(config["layer_norm_eps"])
    writer.add_causal_attention(False)
    writer.add_pooling_type(gguf.PoolingType.MEAN)

    # WordPiece marks the pieces that continue a word, and llama.cpp those that begin one.
    is_special = re.compile(r"\[\w+\]").fullmatch
    writer.add_tokenizer_model("bert")
    writer.add_token_list([word if is_special(word) else word[2:] if word[:2] == "##" else f"▁{word}" for word in words])
    writer.add_token_types([gguf.TokenType.CONTROL if is_special(word) else gguf.TokenType.NORMAL for word in words])
    writer.add_token_type_count(config["type_vocab_size"])
    writer.add_bos_token_id(words.index("[CLS]"))
    writer.add_sep_token_id(words.index("[SEP]"))
    writer.add_unk_token_id(words.index("[UNK]"))
    writer.add_pad_token_id(words.index("[PAD]"))

    for name, tensor in load_file(weights).items():
        block, layer, part = re.fullmatch(r"(?:encoder\.layer\.(\d+)\.)?(.*)\.(\w+)", name).groups()
        if layer in LAYERS:
            writer.add_tensor(f"{f'blk.{block}.' if block else ''}{LAYERS[layer]}.{part}", tensor)
    writer.write_header_to_file()
    writer.write_kv_data_to_file()
    writer.write_tensors_to_file()
    writer.close()


if __name__ == "__main__":
    main(sys.argv[1]) if len(sys.argv) == 2 else sys.exit(__doc__)
