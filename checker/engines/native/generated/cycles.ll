; made from 5f8b52ff0bab7cf286e11c031a7a658c018f0b9d74465c862b4c14a5d2c8df89
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.11; python tests/generate_kernels.py writes it again
define internal fastcc void @0(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  %5 = atomicrmw add ptr %0, i64 1 monotonic, align 8
  br label %3
}
define internal fastcc void @1(ptr %0) nounwind {
  %2 = icmp eq ptr %0, null
  br i1 %2, label %3, label %4
3:
  ret void
4:
  fence release
  %5 = atomicrmw sub ptr %0, i64 1 monotonic, align 8
  %6 = icmp eq i64 %5, 1
  br i1 %6, label %7, label %3
7:
  fence acquire
  br label %3
}
define i64 @components(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, i64 %11, ptr readonly %12, i64 %13, ptr %14, i64 %15, ptr %16, i64 %17, ptr %18, i64 %19, ptr writeonly %20, i64 %21, ptr %22, i64 %23, ptr %24, i64 %25, ptr %26, i64 %27) nounwind {
  %29 = trunc i64 %11 to i32
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %30 = icmp sgt i64 %13, 0
  br i1 %30, label %307, label %294
31:
  store i64 0, ptr %20, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %32 = icmp eq i64 %8, 0
  %33 = icmp eq i64 %8, 1
  %34 = icmp eq i64 %5, 0
  br label %319
35:
  br i1 %32, label %349, label %337
36:
  %37 = phi i64 [ %297, %295 ], [ %358, %357 ]
  %38 = phi i64 [ %298, %295 ], [ %359, %357 ]
  %39 = phi i64 [ %296, %295 ], [ %362, %357 ]
  %40 = add nsw i64 %37, -1
  %41 = icmp slt i64 %37, 1
  %42 = select i1 %41, i64 %23, i64 0
  %43 = getelementptr i32, ptr %22, i64 %40
  %44 = getelementptr i32, ptr %43, i64 %42
  %45 = load i32, ptr %44, align 4
  %46 = sext i32 %45 to i64
  %47 = select i1 %41, i64 %27, i64 0
  %48 = getelementptr i64, ptr %26, i64 %40
  %49 = getelementptr i64, ptr %48, i64 %47
  %50 = load i64, ptr %49, align 8
  br i1 %33, label %52, label %51
51:
  br i1 %32, label %58, label %364
52:
  %53 = phi i64 [ 0, %36 ], [ %374, %364 ]
  %54 = phi i64 [ %46, %36 ], [ %372, %364 ]
  %55 = freeze i64 %54
  %56 = icmp slt i64 %55, -1
  %57 = select i1 %56, i64 %1, i64 0
  br label %58
58:
  %59 = phi i64 [ 0, %51 ], [ %55, %52 ]
  %60 = phi i64 [ 0, %51 ], [ %53, %52 ]
  %61 = phi i64 [ 0, %51 ], [ %57, %52 ]
  %62 = getelementptr i64, ptr %0, i64 %59
  %63 = getelementptr i8, ptr %62, i64 8
  %64 = getelementptr i64, ptr %63, i64 %61
  %65 = load i64, ptr %64, align 8
  %66 = icmp slt i64 %50, %65
  br i1 %66, label %67, label %125
67:
  %68 = getelementptr i32, ptr %6, i64 %60
  %69 = getelementptr i32, ptr %14, i64 %46
  %70 = icmp slt i64 %60, 0
  %71 = select i1 %70, i64 %8, i64 0
  %72 = getelementptr i32, ptr %68, i64 %71
  %73 = icmp slt i32 %45, 0
  %74 = select i1 %73, i64 %15, i64 0
  %75 = getelementptr i32, ptr %69, i64 %74
  br label %76
76:
  %77 = phi i64 [ %122, %121 ], [ %50, %67 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %78 = icmp slt i64 %77, 0
  %79 = select i1 %78, i64 %3, i64 0
  %80 = getelementptr i32, ptr %2, i64 %77
  %81 = getelementptr i32, ptr %80, i64 %79
  %82 = load i32, ptr %81, align 4
  %83 = sext i32 %82 to i64
  %84 = icmp slt i32 %82, 0
  %85 = select i1 %33, i1 true, i1 %84
  br i1 %85, label %86, label %87
86:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %375
87:
  %88 = mul nsw i64 %8, %83
  %89 = select i1 %78, i64 %5, i64 0
  %90 = getelementptr i32, ptr %4, i64 %77
  %91 = getelementptr i32, ptr %90, i64 %89
  %92 = load i32, ptr %91, align 4
  tail call fastcc void @1(ptr null)
  %93 = sext i32 %92 to i64
  %94 = icmp slt i32 %92, 0
  %95 = select i1 %94, i64 %7, i64 0
  %96 = add i64 %95, %93
  %97 = mul i64 %96, %8
  %98 = getelementptr i32, ptr %72, i64 %97
  %99 = load i32, ptr %98, align 4
  tail call fastcc void @1(ptr null)
  %100 = sext i32 %99 to i64
  %101 = add nsw i64 %88, %100
  br label %375
102:
  %103 = getelementptr i32, ptr %9, i64 %376
  %104 = load i32, ptr %103, align 4
  %105 = icmp eq i32 %104, %29
  br i1 %105, label %106, label %121
106:
  %107 = getelementptr i32, ptr %14, i64 %376
  %108 = load i32, ptr %107, align 4
  %109 = icmp eq i32 %108, 0
  br i1 %109, label %110, label %117
110:
  %111 = getelementptr i32, ptr %14, i64 %376
  %112 = icmp sgt i64 %37, 0
  %113 = select i1 %112, i64 0, i64 %27
  %114 = getelementptr i64, ptr %26, i64 %37
  %115 = getelementptr i8, ptr %114, i64 -8
  %116 = getelementptr i64, ptr %115, i64 %113
  store i64 %77, ptr %116, align 8
  br i1 %32, label %390, label %378
117:
  %118 = load i32, ptr %75, align 4
  %119 = icmp slt i32 %108, %118
  br i1 %119, label %120, label %121
120:
  store i32 %108, ptr %75, align 4
  br label %121
121:
  %122 = add nsw i64 %77, 1
  %123 = load i64, ptr %64, align 8
  %124 = icmp slt i64 %122, %123
  br i1 %124, label %76, label %125
125:
  %126 = icmp slt i32 %45, 0
  %127 = select i1 %126, i64 %15, i64 0
  %128 = getelementptr i32, ptr %14, i64 %127
  %129 = getelementptr i32, ptr %128, i64 %46
  %130 = load i32, ptr %129, align 4
  %131 = icmp sgt i64 %37, 0
  %132 = select i1 %131, i64 0, i64 %25
  %133 = getelementptr i32, ptr %24, i64 %40
  %134 = getelementptr i32, ptr %133, i64 %132
  %135 = load i32, ptr %134, align 4
  %136 = icmp eq i32 %130, %135
  br i1 %136, label %143, label %137
137:
  %138 = icmp slt i64 %38, 0
  %139 = select i1 %138, i64 %17, i64 0
  %140 = getelementptr i32, ptr %16, i64 %38
  %141 = getelementptr i32, ptr %140, i64 %139
  store i32 %45, ptr %141, align 4
  %142 = add nsw i64 %38, 1
  br label %295
143:
  %144 = icmp slt i64 %361, 0
  %145 = select i1 %144, i64 %19, i64 0
  %146 = getelementptr i32, ptr %18, i64 %361
  %147 = getelementptr i32, ptr %146, i64 %145
  store i32 %45, ptr %147, align 4
  %148 = add nsw i64 %361, 1
  %149 = icmp eq i64 %38, 0
  br i1 %149, label %193, label %150
150:
  %151 = icmp sgt i64 %38, 0
  %152 = select i1 %151, i64 0, i64 %17
  %153 = getelementptr i32, ptr %16, i64 %38
  %154 = getelementptr i8, ptr %153, i64 -4
  %155 = getelementptr i32, ptr %154, i64 %152
  %156 = load i32, ptr %155, align 4
  %157 = sext i32 %156 to i64
  %158 = icmp slt i32 %156, 0
  %159 = select i1 %158, i64 %15, i64 0
  %160 = getelementptr i32, ptr %14, i64 %159
  %161 = getelementptr i32, ptr %160, i64 %157
  %162 = load i32, ptr %161, align 4
  %163 = icmp sgt i32 %130, %162
  br i1 %163, label %193, label %164
164:
  %165 = phi i64 [ %167, %179 ], [ %38, %150 ]
  %166 = phi i64 [ %177, %179 ], [ %148, %150 ]
  %167 = add nsw i64 %165, -1
  %168 = icmp sgt i64 %165, 0
  %169 = select i1 %168, i64 0, i64 %17
  %170 = getelementptr i32, ptr %16, i64 %167
  %171 = getelementptr i32, ptr %170, i64 %169
  %172 = load i32, ptr %171, align 4
  %173 = icmp slt i64 %166, 0
  %174 = select i1 %173, i64 %19, i64 0
  %175 = getelementptr i32, ptr %18, i64 %166
  %176 = getelementptr i32, ptr %175, i64 %174
  store i32 %172, ptr %176, align 4
  %177 = add nsw i64 %166, 1
  %178 = icmp eq i64 %167, 0
  br i1 %178, label %193, label %179
179:
  %180 = icmp slt i64 %165, 2
  %181 = select i1 %180, i64 %17, i64 0
  %182 = getelementptr i32, ptr %16, i64 %165
  %183 = getelementptr i8, ptr %182, i64 -8
  %184 = getelementptr i32, ptr %183, i64 %181
  %185 = load i32, ptr %184, align 4
  %186 = sext i32 %185 to i64
  %187 = icmp slt i32 %185, 0
  %188 = select i1 %187, i64 %15, i64 0
  %189 = getelementptr i32, ptr %14, i64 %188
  %190 = getelementptr i32, ptr %189, i64 %186
  %191 = load i32, ptr %190, align 4
  %192 = icmp sgt i32 %130, %191
  br i1 %192, label %193, label %164
193:
  %194 = phi i64 [ %38, %150 ], [ 0, %143 ], [ %167, %179 ], [ 0, %164 ]
  %195 = phi i64 [ %148, %150 ], [ %148, %143 ], [ %177, %164 ], [ %177, %179 ]
  %196 = sub i64 %195, %361
  %197 = icmp slt i64 %196, 1
  br i1 %197, label %198, label %201
198:
  %199 = sub nsw i64 %39, %196
  %200 = add nsw i64 %363, -1
  br label %279
201:
  %202 = trunc i64 %363 to i32
  br label %409
203:
  %204 = sub nsw i64 %39, %196
  %205 = add nsw i64 %363, -1
  %206 = icmp eq i64 %196, 1
  br i1 %206, label %207, label %279
207:
  br i1 %34, label %288, label %208
208:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %32, label %244, label %226
209:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %274
210:
  %211 = mul nsw i64 %8, %271
  %212 = select i1 %266, i64 %5, i64 0
  %213 = getelementptr i32, ptr %4, i64 %263
  %214 = getelementptr i32, ptr %213, i64 %212
  %215 = load i32, ptr %214, align 4
  tail call fastcc void @1(ptr null)
  %216 = sext i32 %215 to i64
  %217 = icmp slt i32 %215, 0
  %218 = select i1 %217, i64 %7, i64 0
  %219 = add i64 %218, %216
  %220 = mul i64 %219, %8
  %221 = getelementptr i32, ptr %259, i64 %220
  %222 = load i32, ptr %221, align 4
  tail call fastcc void @1(ptr null)
  %223 = sext i32 %222 to i64
  %224 = add nsw i64 %211, %223
  br label %274
225:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %277, label %279, label %288
226:
  %227 = sdiv i64 %46, %8
  %228 = srem i64 %46, %8
  %229 = xor i64 %228, %8
  %230 = icmp slt i64 %229, 0
  %231 = icmp ne i64 %228, 0
  %232 = and i1 %231, %230
  %233 = sext i1 %232 to i64
  %234 = add nsw i64 %227, %233
  %235 = freeze i64 %234
  %236 = select i1 %232, i64 %8, i64 0
  %237 = add i64 %236, %228
  %238 = icmp slt i64 %235, 0
  %239 = select i1 %238, i64 %1, i64 0
  %240 = getelementptr i64, ptr %0, i64 %235
  %241 = getelementptr i64, ptr %240, i64 %239
  %242 = icmp slt i64 %235, -1
  %243 = select i1 %242, i64 %1, i64 0
  br label %244
244:
  %245 = phi ptr [ %241, %226 ], [ %0, %208 ]
  %246 = phi ptr [ %240, %226 ], [ %0, %208 ]
  %247 = phi i64 [ %237, %226 ], [ 0, %208 ]
  %248 = phi i64 [ %243, %226 ], [ 0, %208 ]
  %249 = load i64, ptr %245, align 8
  %250 = getelementptr i8, ptr %246, i64 8
  %251 = getelementptr i64, ptr %250, i64 %248
  %252 = load i64, ptr %251, align 8
  tail call fastcc void @1(ptr null)
  %253 = sub i64 %252, %249
  %254 = icmp slt i64 %253, 1
  br i1 %254, label %287, label %255
255:
  %256 = getelementptr i32, ptr %6, i64 %247
  %257 = icmp slt i64 %247, 0
  %258 = select i1 %257, i64 %8, i64 0
  %259 = getelementptr i32, ptr %256, i64 %258
  br label %260
260:
  %261 = phi i1 [ false, %255 ], [ %277, %274 ]
  %262 = phi i64 [ %253, %255 ], [ %264, %274 ]
  %263 = phi i64 [ %249, %255 ], [ %265, %274 ]
  %264 = add nsw i64 %262, -1
  %265 = add i64 %263, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %266 = icmp slt i64 %263, 0
  %267 = select i1 %266, i64 %3, i64 0
  %268 = getelementptr i32, ptr %2, i64 %263
  %269 = getelementptr i32, ptr %268, i64 %267
  %270 = load i32, ptr %269, align 4
  %271 = sext i32 %270 to i64
  %272 = icmp slt i32 %270, 0
  %273 = select i1 %33, i1 true, i1 %272
  br i1 %273, label %209, label %210
274:
  %275 = phi i64 [ %271, %209 ], [ %224, %210 ]
  %276 = icmp eq i64 %275, %46
  %277 = or i1 %261, %276
  %278 = icmp samesign ugt i64 %262, 1
  br i1 %278, label %260, label %225
279:
  %280 = phi i64 [ %200, %198 ], [ %205, %225 ], [ %205, %203 ]
  %281 = phi i64 [ %199, %198 ], [ %204, %225 ], [ %204, %203 ]
  %282 = add nsw i64 %360, 1
  %283 = icmp slt i64 %360, -1
  %284 = select i1 %283, i64 %21, i64 0
  %285 = getelementptr i64, ptr %20, i64 %282
  %286 = getelementptr i64, ptr %285, i64 %284
  store i64 %195, ptr %286, align 8
  br label %288
287:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %288
288:
  %289 = phi i64 [ %280, %279 ], [ %205, %225 ], [ %205, %207 ], [ %205, %287 ]
  %290 = phi i64 [ %281, %279 ], [ %204, %225 ], [ %204, %207 ], [ %204, %287 ]
  %291 = phi i64 [ %282, %279 ], [ %360, %225 ], [ %360, %207 ], [ %360, %287 ]
  %292 = phi i64 [ %195, %279 ], [ %361, %225 ], [ %361, %207 ], [ %361, %287 ]
  %293 = icmp eq i64 %40, 0
  br i1 %293, label %300, label %357
294:
  store i64 0, ptr %20, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %425
295:
  %296 = phi i64 [ %39, %137 ], [ %407, %390 ]
  %297 = phi i64 [ %40, %137 ], [ %408, %390 ]
  %298 = phi i64 [ %142, %137 ], [ %38, %390 ]
  %299 = icmp eq i64 %297, 0
  br i1 %299, label %300, label %36
300:
  %301 = phi i64 [ %324, %319 ], [ %298, %295 ], [ %194, %288 ]
  %302 = phi i64 [ %323, %319 ], [ %360, %295 ], [ %291, %288 ]
  %303 = phi i64 [ %322, %319 ], [ %361, %295 ], [ %292, %288 ]
  %304 = phi i64 [ %321, %319 ], [ %296, %295 ], [ %290, %288 ]
  %305 = phi i64 [ %320, %319 ], [ %363, %295 ], [ %289, %288 ]
  %306 = icmp eq i64 %329, %13
  br i1 %306, label %425, label %319
307:
  %308 = phi i64 [ %312, %307 ], [ 0, %28 ]
  %309 = shl i64 %308, 2
  %310 = getelementptr i8, ptr %12, i64 %309
  %311 = load i32, ptr %310, align 4
  %312 = add nuw nsw i64 %308, 1
  %313 = sext i32 %311 to i64
  %314 = icmp slt i32 %311, 0
  %315 = select i1 %314, i64 %15, i64 0
  %316 = getelementptr i32, ptr %14, i64 %313
  %317 = getelementptr i32, ptr %316, i64 %315
  store i32 0, ptr %317, align 4
  %318 = icmp eq i64 %312, %13
  br i1 %318, label %31, label %307
319:
  %320 = phi i64 [ %10, %31 ], [ %305, %300 ]
  %321 = phi i64 [ 1, %31 ], [ %304, %300 ]
  %322 = phi i64 [ 0, %31 ], [ %303, %300 ]
  %323 = phi i64 [ 0, %31 ], [ %302, %300 ]
  %324 = phi i64 [ 0, %31 ], [ %301, %300 ]
  %325 = phi i64 [ 0, %31 ], [ %329, %300 ]
  %326 = shl i64 %325, 2
  %327 = getelementptr i8, ptr %12, i64 %326
  %328 = load i32, ptr %327, align 4
  %329 = add nuw nsw i64 %325, 1
  %330 = sext i32 %328 to i64
  %331 = icmp slt i32 %328, 0
  %332 = select i1 %331, i64 %15, i64 0
  %333 = getelementptr i32, ptr %14, i64 %332
  %334 = getelementptr i32, ptr %333, i64 %330
  %335 = load i32, ptr %334, align 4
  %336 = icmp eq i32 %335, 0
  br i1 %336, label %35, label %300
337:
  %338 = sdiv i64 %330, %8
  %339 = srem i64 %330, %8
  %340 = xor i64 %339, %8
  %341 = icmp slt i64 %340, 0
  %342 = icmp ne i64 %339, 0
  %343 = and i1 %342, %341
  %344 = sext i1 %343 to i64
  %345 = add nsw i64 %338, %344
  %346 = freeze i64 %345
  %347 = icmp slt i64 %346, 0
  %348 = select i1 %347, i64 %1, i64 0
  br label %349
349:
  %350 = phi i64 [ 0, %35 ], [ %346, %337 ]
  %351 = phi i64 [ 0, %35 ], [ %348, %337 ]
  %352 = getelementptr i64, ptr %0, i64 %350
  %353 = getelementptr i64, ptr %352, i64 %351
  %354 = load i64, ptr %353, align 8
  store i32 %328, ptr %22, align 4
  %355 = trunc i64 %321 to i32
  store i32 %355, ptr %24, align 4
  store i64 %354, ptr %26, align 8
  store i32 %355, ptr %334, align 4
  %356 = add nsw i64 %321, 1
  br label %357
357:
  %358 = phi i64 [ 1, %349 ], [ %40, %288 ]
  %359 = phi i64 [ %324, %349 ], [ %194, %288 ]
  %360 = phi i64 [ %323, %349 ], [ %291, %288 ]
  %361 = phi i64 [ %322, %349 ], [ %292, %288 ]
  %362 = phi i64 [ %356, %349 ], [ %290, %288 ]
  %363 = phi i64 [ %320, %349 ], [ %289, %288 ]
  br label %36
364:
  %365 = sdiv i64 %46, %8
  %366 = srem i64 %46, %8
  %367 = xor i64 %366, %8
  %368 = icmp slt i64 %367, 0
  %369 = icmp ne i64 %366, 0
  %370 = and i1 %369, %368
  %371 = sext i1 %370 to i64
  %372 = add nsw i64 %365, %371
  %373 = select i1 %370, i64 %8, i64 0
  %374 = add i64 %373, %366
  br label %52
375:
  %376 = phi i64 [ %83, %86 ], [ %101, %87 ]
  %377 = icmp sgt i64 %376, -1
  br i1 %377, label %102, label %121
378:
  %379 = sdiv i64 %376, %8
  %380 = srem i64 %376, %8
  %381 = xor i64 %380, %8
  %382 = icmp slt i64 %381, 0
  %383 = icmp ne i64 %380, 0
  %384 = and i1 %383, %382
  %385 = sext i1 %384 to i64
  %386 = add nsw i64 %379, %385
  %387 = freeze i64 %386
  %388 = icmp slt i64 %387, 0
  %389 = select i1 %388, i64 %1, i64 0
  br label %390
390:
  %391 = phi i64 [ 0, %110 ], [ %387, %378 ]
  %392 = phi i64 [ 0, %110 ], [ %389, %378 ]
  %393 = getelementptr i64, ptr %0, i64 %391
  %394 = getelementptr i64, ptr %393, i64 %392
  %395 = load i64, ptr %394, align 8
  %396 = icmp slt i64 %37, 0
  %397 = select i1 %396, i64 %23, i64 0
  %398 = getelementptr i32, ptr %22, i64 %37
  %399 = getelementptr i32, ptr %398, i64 %397
  %400 = trunc i64 %376 to i32
  store i32 %400, ptr %399, align 4
  %401 = select i1 %396, i64 %25, i64 0
  %402 = getelementptr i32, ptr %24, i64 %37
  %403 = getelementptr i32, ptr %402, i64 %401
  %404 = trunc i64 %39 to i32
  store i32 %404, ptr %403, align 4
  %405 = select i1 %396, i64 %27, i64 0
  %406 = getelementptr i64, ptr %114, i64 %405
  store i64 %395, ptr %406, align 8
  store i32 %404, ptr %111, align 4
  %407 = add nsw i64 %39, 1
  %408 = add nsw i64 %37, 1
  br label %295
409:
  %410 = phi i64 [ %196, %201 ], [ %412, %409 ]
  %411 = phi i64 [ %361, %201 ], [ %413, %409 ]
  %412 = add nsw i64 %410, -1
  %413 = add i64 %411, 1
  %414 = icmp slt i64 %411, 0
  %415 = select i1 %414, i64 %19, i64 0
  %416 = getelementptr i32, ptr %18, i64 %411
  %417 = getelementptr i32, ptr %416, i64 %415
  %418 = load i32, ptr %417, align 4
  %419 = sext i32 %418 to i64
  %420 = icmp slt i32 %418, 0
  %421 = select i1 %420, i64 %15, i64 0
  %422 = getelementptr i32, ptr %14, i64 %421
  %423 = getelementptr i32, ptr %422, i64 %419
  store i32 %202, ptr %423, align 4
  %424 = icmp samesign ugt i64 %410, 1
  br i1 %424, label %409, label %203
425:
  %426 = phi i64 [ 0, %294 ], [ %302, %300 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %426
}
define internal fastcc void @2(ptr noalias nonnull writeonly %0, ptr noalias nonnull writeonly %1, ptr readonly %2, i64 %3, ptr readonly %4, ptr readonly %5, ptr %6, i64 %7, ptr %8, i64 %9, ptr readonly %10, i64 %11, ptr readonly %12, i64 %13, ptr readonly %14, i64 %15, ptr readonly %16, i64 %17, ptr readonly %18, i64 %19, i64 %20, ptr readonly %21, i64 %22, i64 %23, ptr readonly %24, i64 %25, ptr readonly %26, i64 %27, i64 %28, i32 %29, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %35, i64 %36, ptr %37, i64 %38, i64 %39, ptr %40, i64 %41, ptr %42, i64 %43, i64 %44, ptr readonly %45, i64 %46, i64 %47, ptr %48, i64 %49, i64 %50, ptr %51, i64 %52, ptr writeonly %53, i64 %54, ptr %55) nounwind {
  %57 = alloca i64, align 8
  %58 = alloca i64, align 8
  %59 = alloca i64, align 8
  %60 = alloca i64, align 8
  %61 = alloca i64, align 8
  %62 = alloca i64, align 8
  %63 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %64 = load i64, ptr %55, align 8
  %65 = sub i64 %28, %64
  %66 = icmp slt i64 %65, 1
  br i1 %66, label %1148, label %67
67:
  %68 = getelementptr i8, ptr %55, i64 40
  %69 = icmp sgt i64 %39, 1
  %70 = icmp slt i64 %52, 1
  %71 = icmp slt i64 %23, 0
  %72 = select i1 %71, i64 %52, i64 0
  %73 = add i64 %72, %23
  %74 = icmp slt i64 %73, 0
  %75 = icmp slt i64 %73, %52
  %76 = getelementptr i32, ptr %51, i64 %52
  %77 = shl i64 %52, 3
  %78 = getelementptr i8, ptr %51, i64 %77
  %79 = icmp sgt i64 %43, 0
  %80 = getelementptr i8, ptr %37, i64 %23
  %81 = select i1 %71, i64 %39, i64 0
  %82 = getelementptr i8, ptr %80, i64 %81
  %83 = icmp slt i64 %23, 1
  %84 = add i64 %81, %23
  %85 = getelementptr i8, ptr %37, i64 %84
  %86 = icmp eq i64 %20, 0
  %87 = icmp eq i64 %20, 1
  %88 = add nsw i64 %49, -1
  %89 = icmp slt i64 %43, 1
  %90 = getelementptr i8, ptr %55, i64 56
  %91 = getelementptr i8, ptr %4, i64 8
  %92 = getelementptr i8, ptr %5, i64 24
  %93 = add nsw i64 %39, -1
  %94 = getelementptr i8, ptr %5, i64 48
  %95 = getelementptr i8, ptr %5, i64 16
  %96 = getelementptr i8, ptr %5, i64 8
  %97 = getelementptr i8, ptr %5, i64 56
  %98 = getelementptr i8, ptr %5, i64 64
  %99 = getelementptr i8, ptr %5, i64 72
  %100 = icmp ne i64 %35, 0
  %101 = getelementptr i8, ptr %55, i64 64
  %102 = getelementptr i8, ptr %55, i64 48
  %103 = getelementptr i8, ptr %55, i64 32
  br label %1151
104:
  tail call fastcc void @1(ptr null)
  br i1 %1207, label %106, label %1149
105:
  tail call fastcc void @1(ptr null)
  br label %1149
106:
  %107 = load i64, ptr %68, align 8
  %108 = add nsw i64 %107, 1
  store i64 %108, ptr %68, align 8
  br i1 %69, label %109, label %547
109:
  store i64 0, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %70, label %365, label %366
110:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %382
111:
  tail call fastcc void @1(ptr null)
  br i1 %83, label %112, label %395
112:
  %113 = load i32, ptr %1174, align 4
  tail call fastcc void @1(ptr null)
  %114 = sext i32 %113 to i64
  %115 = icmp slt i32 %113, 0
  %116 = select i1 %115, i64 %38, i64 0
  %117 = add i64 %116, %114
  %118 = mul i64 %117, %39
  %119 = getelementptr i8, ptr %85, i64 %118
  store i8 1, ptr %119, align 1
  store i32 %113, ptr %40, align 4
  %120 = icmp sgt i64 %362, 16
  %121 = icmp slt i64 %362, 1
  br label %122
122:
  %123 = phi i64 [ %43, %112 ], [ %317, %316 ]
  %124 = phi i64 [ 0, %112 ], [ %129, %316 ]
  %125 = phi i64 [ 1, %112 ], [ %318, %316 ]
  %126 = getelementptr i32, ptr %40, i64 %124
  %127 = load i32, ptr %126, align 4
  %128 = sext i32 %127 to i64
  %129 = add nuw nsw i64 %124, 1
  br i1 %86, label %430, label %408
130:
  %131 = getelementptr i32, ptr %8, i64 %498
  %132 = load i32, ptr %131, align 4
  %133 = load i32, ptr %445, align 4
  %134 = icmp eq i32 %132, %133
  br i1 %134, label %135, label %356
135:
  %136 = getelementptr i32, ptr %10, i64 %498
  %137 = load i32, ptr %136, align 4
  %138 = load i32, ptr %447, align 4
  %139 = icmp eq i32 %137, %138
  br i1 %139, label %140, label %356
140:
  %141 = select i1 %461, i64 %17, i64 0
  %142 = getelementptr i32, ptr %16, i64 %456
  %143 = getelementptr i32, ptr %142, i64 %141
  %144 = load i32, ptr %143, align 4
  %145 = mul i64 %498, %39
  %146 = getelementptr i8, ptr %37, i64 %145
  %147 = getelementptr i8, ptr %146, i64 %84
  %148 = load i8, ptr %147, align 1
  %149 = icmp eq i8 %148, 0
  br i1 %149, label %150, label %165
150:
  br i1 %83, label %158, label %151
151:
  %152 = sext i32 %144 to i64
  %153 = icmp slt i32 %144, 0
  %154 = select i1 %153, i64 %22, i64 0
  %155 = add i64 %154, %152
  %156 = mul i64 %155, %23
  %157 = getelementptr i32, ptr %21, i64 %156
  br label %500
158:
  store i8 1, ptr %147, align 1
  %159 = icmp slt i64 %453, 0
  %160 = select i1 %159, i64 %41, i64 0
  %161 = getelementptr i32, ptr %40, i64 %453
  %162 = getelementptr i32, ptr %161, i64 %160
  %163 = trunc i64 %498 to i32
  store i32 %163, ptr %162, align 4
  %164 = add nsw i64 %453, 1
  br label %356
165:
  %166 = icmp sgt i64 %454, %36
  br i1 %166, label %167, label %356
167:
  br i1 %83, label %175, label %168
168:
  %169 = sext i32 %144 to i64
  %170 = icmp slt i32 %144, 0
  %171 = select i1 %170, i64 %22, i64 0
  %172 = add i64 %171, %169
  %173 = mul i64 %172, %23
  %174 = getelementptr i32, ptr %21, i64 %173
  br label %513
175:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %120, label %176, label %177
176:
  tail call fastcc void @1(ptr null)
  br label %204
177:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %121, label %178, label %191
178:
  %179 = phi i64 [ 0, %177 ], [ %200, %191 ]
  tail call fastcc void @1(ptr null)
  %180 = mul i64 %179, -7046029254386353131
  %181 = lshr i64 %180, 40
  %182 = and i64 %181, %88
  %183 = mul i64 %182, %50
  %184 = getelementptr i64, ptr %48, i64 %183
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, %108
  br i1 %186, label %187, label %202
187:
  %188 = getelementptr i8, ptr %184, i64 8
  %189 = load i64, ptr %188, align 8
  %190 = icmp eq i64 %189, %179
  store i64 %179, ptr %188, align 8
  tail call fastcc void @1(ptr null)
  br i1 %190, label %356, label %205
191:
  %192 = phi i64 [ %200, %191 ], [ 0, %177 ]
  %193 = phi i64 [ %197, %191 ], [ 0, %177 ]
  %194 = shl i64 %193, 2
  %195 = getelementptr i8, ptr %364, i64 %194
  %196 = load i32, ptr %195, align 4
  %197 = add nuw nsw i64 %193, 1
  %198 = sext i32 %196 to i64
  %199 = shl i64 %192, 4
  %200 = or i64 %199, %198
  %201 = icmp eq i64 %362, %197
  br i1 %201, label %178, label %191
202:
  store i64 %108, ptr %184, align 8
  %203 = getelementptr i8, ptr %184, i64 8
  store i64 %179, ptr %203, align 8
  br label %204
204:
  tail call fastcc void @1(ptr null)
  br label %205
205:
  store i64 0, ptr %63, align 8
  call fastcc void @6(ptr %63, ptr %364, i64 %363, ptr %76, i64 %52, ptr %78, i64 %52)
  %206 = load i64, ptr %63, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %79, label %207, label %313
207:
  %208 = icmp slt i64 %206, 1
  br label %248
209:
  %210 = phi i64 [ %224, %209 ], [ %250, %248 ]
  %211 = icmp slt i64 %210, 0
  %212 = select i1 %211, i64 %43, i64 0
  %213 = add i64 %212, %210
  %214 = mul i64 %213, %44
  %215 = getelementptr i64, ptr %42, i64 %214
  %216 = getelementptr i8, ptr %215, i64 8
  %217 = load i64, ptr %216, align 8
  %218 = icmp slt i64 %217, 0
  %219 = select i1 %218, i64 %43, i64 0
  %220 = add i64 %219, %217
  %221 = mul i64 %220, %44
  %222 = getelementptr i64, ptr %42, i64 %221
  %223 = getelementptr i8, ptr %222, i64 8
  %224 = load i64, ptr %223, align 8
  store i64 %224, ptr %216, align 8
  %225 = icmp slt i64 %224, 0
  %226 = select i1 %225, i64 %43, i64 0
  %227 = add i64 %226, %224
  %228 = mul i64 %227, %44
  %229 = getelementptr i64, ptr %42, i64 %228
  %230 = getelementptr i8, ptr %229, i64 8
  %231 = load i64, ptr %230, align 8
  %232 = icmp eq i64 %231, %224
  br i1 %232, label %233, label %209
233:
  %234 = phi i64 [ %250, %248 ], [ %224, %209 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %208, label %257, label %267
235:
  %236 = tail call i64 @llvm.smin.i64(i64 %311, i64 %234)
  %237 = tail call i64 @llvm.smax.i64(i64 %311, i64 %234)
  %238 = icmp slt i64 %237, 0
  %239 = select i1 %238, i64 %43, i64 0
  %240 = add i64 %239, %237
  %241 = mul i64 %240, %44
  %242 = getelementptr i64, ptr %42, i64 %241
  %243 = getelementptr i8, ptr %242, i64 8
  store i64 %236, ptr %243, align 8
  %244 = add nsw i64 %249, 1
  br label %245
245:
  %246 = phi i64 [ %244, %235 ], [ %249, %310 ]
  %247 = icmp eq i64 %251, %43
  br i1 %247, label %313, label %248
248:
  %249 = phi i64 [ 0, %207 ], [ %246, %245 ]
  %250 = phi i64 [ 0, %207 ], [ %251, %245 ]
  %251 = add nuw nsw i64 %250, 1
  tail call fastcc void @0(ptr null)
  %252 = mul i64 %250, %44
  %253 = getelementptr i64, ptr %42, i64 %252
  %254 = getelementptr i8, ptr %253, i64 8
  %255 = load i64, ptr %254, align 8
  %256 = icmp eq i64 %255, %250
  br i1 %256, label %233, label %209
257:
  %258 = phi i64 [ %250, %233 ], [ %284, %267 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %259 = icmp slt i64 %258, 0
  %260 = select i1 %259, i64 %43, i64 0
  %261 = add i64 %260, %258
  %262 = mul i64 %261, %44
  %263 = getelementptr i64, ptr %42, i64 %262
  %264 = getelementptr i8, ptr %263, i64 8
  %265 = load i64, ptr %264, align 8
  %266 = icmp eq i64 %265, %258
  br i1 %266, label %310, label %286
267:
  %268 = phi i64 [ %284, %267 ], [ %250, %233 ]
  %269 = phi i64 [ %270, %267 ], [ 0, %233 ]
  %270 = add nuw nsw i64 %269, 1
  %271 = getelementptr i32, ptr %78, i64 %269
  %272 = load i32, ptr %271, align 4
  %273 = sext i32 %272 to i64
  %274 = icmp slt i64 %268, 0
  %275 = select i1 %274, i64 %46, i64 0
  %276 = add i64 %275, %268
  %277 = icmp slt i32 %272, 0
  %278 = select i1 %277, i64 %47, i64 0
  %279 = mul i64 %276, %47
  %280 = getelementptr i32, ptr %45, i64 %279
  %281 = getelementptr i32, ptr %280, i64 %278
  %282 = getelementptr i32, ptr %281, i64 %273
  %283 = load i32, ptr %282, align 4
  %284 = sext i32 %283 to i64
  %285 = icmp eq i64 %206, %270
  br i1 %285, label %257, label %267
286:
  %287 = phi i64 [ %301, %286 ], [ %258, %257 ]
  %288 = icmp slt i64 %287, 0
  %289 = select i1 %288, i64 %43, i64 0
  %290 = add i64 %289, %287
  %291 = mul i64 %290, %44
  %292 = getelementptr i64, ptr %42, i64 %291
  %293 = getelementptr i8, ptr %292, i64 8
  %294 = load i64, ptr %293, align 8
  %295 = icmp slt i64 %294, 0
  %296 = select i1 %295, i64 %43, i64 0
  %297 = add i64 %296, %294
  %298 = mul i64 %297, %44
  %299 = getelementptr i64, ptr %42, i64 %298
  %300 = getelementptr i8, ptr %299, i64 8
  %301 = load i64, ptr %300, align 8
  store i64 %301, ptr %293, align 8
  %302 = icmp slt i64 %301, 0
  %303 = select i1 %302, i64 %43, i64 0
  %304 = add i64 %303, %301
  %305 = mul i64 %304, %44
  %306 = getelementptr i64, ptr %42, i64 %305
  %307 = getelementptr i8, ptr %306, i64 8
  %308 = load i64, ptr %307, align 8
  %309 = icmp eq i64 %308, %301
  br i1 %309, label %310, label %286
310:
  %311 = phi i64 [ %258, %257 ], [ %301, %286 ]
  tail call fastcc void @1(ptr null)
  %312 = icmp eq i64 %234, %311
  br i1 %312, label %245, label %235
313:
  %314 = phi i64 [ 0, %205 ], [ %246, %245 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %315 = sub nsw i64 %454, %314
  br label %356
316:
  %317 = phi i64 [ %123, %430 ], [ %357, %356 ]
  %318 = phi i64 [ %125, %430 ], [ %358, %356 ]
  %319 = icmp slt i64 %129, %318
  br i1 %319, label %122, label %320
320:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %89, label %545, label %530
321:
  %322 = phi i64 [ %336, %321 ], [ %538, %537 ]
  %323 = icmp slt i64 %322, 0
  %324 = select i1 %323, i64 %43, i64 0
  %325 = add i64 %324, %322
  %326 = mul i64 %325, %44
  %327 = getelementptr i64, ptr %42, i64 %326
  %328 = getelementptr i8, ptr %327, i64 8
  %329 = load i64, ptr %328, align 8
  %330 = icmp slt i64 %329, 0
  %331 = select i1 %330, i64 %43, i64 0
  %332 = add i64 %331, %329
  %333 = mul i64 %332, %44
  %334 = getelementptr i64, ptr %42, i64 %333
  %335 = getelementptr i8, ptr %334, i64 8
  %336 = load i64, ptr %335, align 8
  store i64 %336, ptr %328, align 8
  %337 = icmp slt i64 %336, 0
  %338 = select i1 %337, i64 %43, i64 0
  %339 = add i64 %338, %336
  %340 = mul i64 %339, %44
  %341 = getelementptr i64, ptr %42, i64 %340
  %342 = getelementptr i8, ptr %341, i64 8
  %343 = load i64, ptr %342, align 8
  %344 = icmp eq i64 %343, %336
  br i1 %344, label %345, label %321
345:
  %346 = phi i64 [ %538, %537 ], [ %336, %321 ]
  tail call fastcc void @1(ptr null)
  %347 = icmp slt i64 %346, 0
  %348 = select i1 %347, i64 %43, i64 0
  %349 = add i64 %348, %346
  %350 = mul i64 %349, %44
  %351 = getelementptr i64, ptr %42, i64 %350
  %352 = getelementptr i8, ptr %351, i64 24
  %353 = load i64, ptr %352, align 8
  %354 = add nsw i64 %353, 1
  store i64 %354, ptr %352, align 8
  %355 = icmp eq i64 %43, %539
  br i1 %355, label %545, label %537
356:
  %357 = phi i64 [ %454, %158 ], [ %454, %130 ], [ %454, %497 ], [ %454, %135 ], [ %454, %187 ], [ %315, %313 ], [ %454, %165 ]
  %358 = phi i64 [ %164, %158 ], [ %453, %130 ], [ %453, %497 ], [ %453, %135 ], [ %453, %187 ], [ %453, %313 ], [ %453, %165 ]
  %359 = icmp sgt i64 %455, 1
  br i1 %359, label %452, label %316
360:
  %361 = phi i64 [ %52, %371 ], [ %370, %369 ]
  %362 = sub i64 %361, %367
  %363 = tail call i64 @llvm.smax.i64(i64 %362, i64 0)
  %364 = getelementptr i32, ptr %51, i64 %367
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %79, label %372, label %110
365:
  br label %366
366:
  %367 = phi i64 [ %52, %365 ], [ 0, %109 ]
  br i1 %74, label %368, label %369
368:
  br label %369
369:
  %370 = phi i64 [ 0, %368 ], [ %73, %366 ]
  br i1 %75, label %360, label %371
371:
  br label %360
372:
  %373 = phi i64 [ %374, %372 ], [ 0, %360 ]
  %374 = add nuw nsw i64 %373, 1
  %375 = mul i64 %373, %44
  %376 = getelementptr i64, ptr %42, i64 %375
  store i64 %108, ptr %376, align 8
  %377 = getelementptr i8, ptr %376, i64 8
  store i64 %373, ptr %377, align 8
  %378 = getelementptr i8, ptr %376, i64 16
  store i64 -1, ptr %378, align 8
  %379 = getelementptr i8, ptr %376, i64 24
  store i64 1, ptr %379, align 8
  %380 = getelementptr i8, ptr %376, i64 40
  %381 = icmp eq i64 %43, %374
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %380, i8 0, i64 16, i1 false)
  br i1 %381, label %110, label %372
382:
  %383 = phi i64 [ %387, %382 ], [ 0, %110 ]
  %384 = shl i64 %383, 2
  %385 = getelementptr i8, ptr %1174, i64 %384
  %386 = load i32, ptr %385, align 4
  %387 = add nuw nsw i64 %383, 1
  %388 = sext i32 %386 to i64
  %389 = icmp slt i32 %386, 0
  %390 = select i1 %389, i64 %38, i64 0
  %391 = add i64 %390, %388
  %392 = mul i64 %391, %39
  %393 = getelementptr i8, ptr %82, i64 %392
  store i8 0, ptr %393, align 1
  %394 = icmp eq i64 %1172, %387
  br i1 %394, label %111, label %382
395:
  %396 = phi i64 [ %397, %395 ], [ 0, %111 ]
  %397 = add nuw nsw i64 %396, 1
  %398 = load i32, ptr %1174, align 4
  %399 = sext i32 %398 to i64
  %400 = icmp slt i32 %398, 0
  %401 = select i1 %400, i64 %38, i64 0
  %402 = add i64 %401, %399
  %403 = mul i64 %402, %39
  %404 = getelementptr i8, ptr %37, i64 %403
  %405 = getelementptr i8, ptr %404, i64 %396
  %406 = trunc i64 %396 to i8
  store i8 %406, ptr %405, align 1
  %407 = icmp eq i64 %23, %397
  br i1 %407, label %112, label %395
408:
  %409 = sdiv i64 %128, %20
  %410 = srem i64 %128, %20
  %411 = xor i64 %410, %20
  %412 = icmp slt i64 %411, 0
  %413 = icmp ne i64 %410, 0
  %414 = and i1 %413, %412
  %415 = sext i1 %414 to i64
  %416 = add nsw i64 %409, %415
  %417 = freeze i64 %416
  %418 = icmp slt i64 %417, 0
  %419 = select i1 %418, i64 %13, i64 0
  %420 = getelementptr i64, ptr %12, i64 %417
  %421 = getelementptr i64, ptr %420, i64 %419
  %422 = icmp sgt i64 %411, -1
  %423 = icmp eq i64 %410, 0
  %424 = or i1 %423, %422
  %425 = zext i1 %424 to i64
  %426 = add nsw i64 %409, %425
  %427 = freeze i64 %426
  %428 = icmp slt i64 %427, 0
  %429 = select i1 %428, i64 %13, i64 0
  br label %430
430:
  %431 = phi i64 [ %427, %408 ], [ 1, %122 ]
  %432 = phi ptr [ %421, %408 ], [ %12, %122 ]
  %433 = phi i64 [ %429, %408 ], [ 0, %122 ]
  %434 = load i64, ptr %432, align 8
  %435 = getelementptr i64, ptr %12, i64 %431
  %436 = getelementptr i64, ptr %435, i64 %433
  %437 = load i64, ptr %436, align 8
  %438 = sub i64 %437, %434
  %439 = icmp slt i64 %438, 1
  br i1 %439, label %316, label %440
440:
  %441 = getelementptr i32, ptr %10, i64 %128
  %442 = getelementptr i32, ptr %8, i64 %128
  %443 = icmp slt i32 %127, 0
  %444 = select i1 %443, i64 %9, i64 0
  %445 = getelementptr i32, ptr %442, i64 %444
  %446 = select i1 %443, i64 %11, i64 0
  %447 = getelementptr i32, ptr %441, i64 %446
  %448 = select i1 %443, i64 %38, i64 0
  %449 = add i64 %448, %128
  %450 = mul i64 %449, %39
  %451 = getelementptr i8, ptr %37, i64 %450
  br label %452
452:
  %453 = phi i64 [ %125, %440 ], [ %358, %356 ]
  %454 = phi i64 [ %123, %440 ], [ %357, %356 ]
  %455 = phi i64 [ %438, %440 ], [ %457, %356 ]
  %456 = phi i64 [ %434, %440 ], [ %458, %356 ]
  %457 = add nsw i64 %455, -1
  %458 = add i64 %456, 1
  br i1 %86, label %459, label %489
459:
  %460 = phi i64 [ %496, %489 ], [ 0, %452 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %461 = icmp slt i64 %456, 0
  %462 = select i1 %461, i64 %15, i64 0
  %463 = getelementptr i32, ptr %14, i64 %456
  %464 = getelementptr i32, ptr %463, i64 %462
  %465 = load i32, ptr %464, align 4
  %466 = sext i32 %465 to i64
  %467 = icmp slt i32 %465, 0
  %468 = select i1 %87, i1 true, i1 %467
  br i1 %468, label %469, label %470
469:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %497
470:
  %471 = mul nsw i64 %20, %466
  %472 = select i1 %461, i64 %17, i64 0
  %473 = getelementptr i32, ptr %16, i64 %456
  %474 = getelementptr i32, ptr %473, i64 %472
  %475 = load i32, ptr %474, align 4
  tail call fastcc void @1(ptr null)
  %476 = sext i32 %475 to i64
  %477 = icmp slt i32 %475, 0
  %478 = select i1 %477, i64 %19, i64 0
  %479 = add i64 %478, %476
  %480 = icmp slt i64 %460, 0
  %481 = select i1 %480, i64 %20, i64 0
  %482 = mul i64 %479, %20
  %483 = getelementptr i32, ptr %18, i64 %482
  %484 = getelementptr i32, ptr %483, i64 %460
  %485 = getelementptr i32, ptr %484, i64 %481
  %486 = load i32, ptr %485, align 4
  tail call fastcc void @1(ptr null)
  %487 = sext i32 %486 to i64
  %488 = add nsw i64 %471, %487
  br label %497
489:
  %490 = srem i64 %128, %20
  %491 = xor i64 %490, %20
  %492 = icmp slt i64 %491, 0
  %493 = icmp ne i64 %490, 0
  %494 = and i1 %493, %492
  %495 = select i1 %494, i64 %20, i64 0
  %496 = add i64 %495, %490
  br label %459
497:
  %498 = phi i64 [ %466, %469 ], [ %488, %470 ]
  %499 = icmp slt i64 %498, 0
  br i1 %499, label %356, label %130
500:
  %501 = phi i64 [ 0, %151 ], [ %502, %500 ]
  %502 = add nuw nsw i64 %501, 1
  %503 = getelementptr i8, ptr %451, i64 %501
  %504 = load i8, ptr %503, align 1
  %505 = getelementptr i32, ptr %157, i64 %501
  %506 = load i32, ptr %505, align 4
  %507 = sext i32 %506 to i64
  %508 = icmp slt i32 %506, 0
  %509 = select i1 %508, i64 %39, i64 0
  %510 = getelementptr i8, ptr %146, i64 %509
  %511 = getelementptr i8, ptr %510, i64 %507
  store i8 %504, ptr %511, align 1
  %512 = icmp eq i64 %23, %502
  br i1 %512, label %158, label %500
513:
  %514 = phi i64 [ 0, %168 ], [ %515, %513 ]
  %515 = add nuw nsw i64 %514, 1
  %516 = getelementptr i32, ptr %174, i64 %514
  %517 = load i32, ptr %516, align 4
  %518 = sext i32 %517 to i64
  %519 = icmp slt i32 %517, 0
  %520 = select i1 %519, i64 %39, i64 0
  %521 = getelementptr i8, ptr %146, i64 %520
  %522 = getelementptr i8, ptr %521, i64 %518
  %523 = load i8, ptr %522, align 1
  %524 = getelementptr i8, ptr %451, i64 %514
  %525 = load i8, ptr %524, align 1
  %526 = zext i8 %525 to i64
  %527 = getelementptr i32, ptr %364, i64 %526
  %528 = zext i8 %523 to i32
  store i32 %528, ptr %527, align 4
  %529 = icmp eq i64 %23, %515
  br i1 %529, label %175, label %513
530:
  %531 = phi i64 [ %532, %530 ], [ 0, %320 ]
  %532 = add nuw nsw i64 %531, 1
  %533 = mul i64 %531, %44
  %534 = getelementptr i64, ptr %42, i64 %533
  %535 = getelementptr i8, ptr %534, i64 24
  store i64 0, ptr %535, align 8
  %536 = icmp eq i64 %43, %532
  br i1 %536, label %537, label %530
537:
  %538 = phi i64 [ %539, %345 ], [ 0, %530 ]
  %539 = add nuw nsw i64 %538, 1
  tail call fastcc void @0(ptr null)
  %540 = mul i64 %538, %44
  %541 = getelementptr i64, ptr %42, i64 %540
  %542 = getelementptr i8, ptr %541, i64 8
  %543 = load i64, ptr %542, align 8
  %544 = icmp eq i64 %543, %538
  br i1 %544, label %345, label %321
545:
  tail call fastcc void @1(ptr null)
  %546 = load i64, ptr %68, align 8
  br label %547
547:
  %548 = phi i64 [ %546, %545 ], [ %108, %106 ]
  store i64 0, ptr %60, align 8
  store i64 0, ptr %61, align 8
  store i64 0, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %549 = load i64, ptr %2, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %90, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %550 = icmp sgt i64 %549, 3
  %551 = and i64 %549, 2
  %552 = icmp eq i64 %551, 0
  %553 = and i64 %549, 1
  %554 = icmp eq i64 %553, 0
  br label %555
555:
  %556 = phi i64 [ 0, %547 ], [ %561, %797 ]
  %557 = phi i64 [ 0, %547 ], [ %798, %797 ]
  %558 = phi i64 [ 0, %547 ], [ %600, %797 ]
  %559 = icmp eq i64 %556, %1173
  br i1 %559, label %910, label %560
560:
  %561 = add nuw i64 %556, 1
  %562 = getelementptr i32, ptr %1174, i64 %556
  %563 = load i32, ptr %562, align 4
  %564 = sext i32 %563 to i64
  br i1 %86, label %805, label %810
565:
  %566 = phi i64 [ %567, %565 ], [ 0, %805 ]
  %567 = add nuw nsw i64 %566, 1
  %568 = getelementptr i64, ptr %4, i64 %566
  %569 = getelementptr i8, ptr %568, i64 16
  %570 = load i64, ptr %569, align 8
  %571 = icmp slt i64 %806, %570
  br i1 %571, label %572, label %565
572:
  %573 = phi i64 [ 0, %805 ], [ %567, %565 ]
  %574 = mul i64 %573, %3
  %575 = getelementptr i64, ptr %2, i64 %574
  tail call fastcc void @0(ptr null)
  %576 = getelementptr i8, ptr %575, i64 360
  %577 = load i64, ptr %576, align 8
  %578 = inttoptr i64 %577 to ptr
  %579 = load i64, ptr %578, align 8
  %580 = icmp eq i64 %579, 0
  tail call fastcc void @1(ptr null)
  br i1 %580, label %582, label %581
581:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %908
582:
  %583 = getelementptr i64, ptr %4, i64 %573
  %584 = load i64, ptr %583, align 8
  %585 = sub nsw i64 %806, %584
  store i64 0, ptr %60, align 8
  call fastcc void @3(ptr %60, ptr readonly %575, ptr readonly %5, i64 %585)
  %586 = load i64, ptr %60, align 8
  tail call fastcc void @1(ptr null)
  %587 = load i64, ptr %92, align 8
  %588 = icmp sgt i64 %586, %587
  br i1 %588, label %589, label %591
589:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %590 = getelementptr i8, ptr %55, i64 24
  store i64 %586, ptr %590, align 8
  br label %908
591:
  br i1 %69, label %592, label %599
592:
  %593 = icmp slt i32 %563, 0
  %594 = select i1 %593, i64 %38, i64 0
  %595 = add i64 %594, %564
  %596 = mul i64 %595, %39
  %597 = getelementptr i8, ptr %37, i64 %596
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %61, align 8
  call fastcc void @5(ptr %61, ptr readonly %597, i64 %93, ptr %76, i64 %52, ptr %78, i64 %52)
  %598 = load i64, ptr %61, align 8
  tail call fastcc void @1(ptr null)
  br label %599
599:
  %600 = phi i64 [ %598, %592 ], [ %558, %591 ]
  %601 = load i64, ptr %94, align 8
  %602 = shl nsw i64 %601, 3
  %603 = icmp eq i64 %601, 0
  br i1 %603, label %1209, label %821
604:
  %605 = phi i64 [ %618, %604 ], [ 0, %848 ]
  %606 = phi i64 [ %617, %604 ], [ 0, %848 ]
  %607 = shl nsw i64 %605, 3
  %608 = add nsw i64 %607, %851
  %609 = add nsw i64 %607, %854
  %610 = inttoptr i64 %608 to ptr
  %611 = load <4 x i64>, ptr %610, align 8
  %612 = inttoptr i64 %609 to ptr
  %613 = load <4 x i64>, ptr %612, align 8
  %614 = icmp ne <4 x i64> %611, %613
  %615 = bitcast <4 x i1> %614 to i4
  %616 = zext i4 %615 to i64
  %617 = or i64 %606, %616
  %618 = add nuw nsw i64 %605, 4
  %619 = add nuw nsw i64 %605, 8
  %620 = icmp sgt i64 %619, %549
  br i1 %620, label %621, label %604
621:
  %622 = phi i64 [ 0, %848 ], [ %618, %604 ]
  %623 = phi i64 [ 0, %848 ], [ %617, %604 ]
  br i1 %552, label %637, label %624
624:
  %625 = shl nsw i64 %622, 3
  %626 = add nsw i64 %625, %851
  %627 = add nsw i64 %625, %854
  %628 = inttoptr i64 %626 to ptr
  %629 = load <2 x i64>, ptr %628, align 8
  %630 = inttoptr i64 %627 to ptr
  %631 = load <2 x i64>, ptr %630, align 8
  %632 = icmp ne <2 x i64> %629, %631
  %633 = bitcast <2 x i1> %632 to i2
  %634 = zext i2 %633 to i64
  %635 = or i64 %623, %634
  %636 = add nsw i64 %622, 2
  br label %637
637:
  %638 = phi i64 [ %636, %624 ], [ %622, %621 ]
  %639 = phi i64 [ %635, %624 ], [ %623, %621 ]
  br i1 %554, label %855, label %640
640:
  %641 = shl i64 %638, 3
  %642 = add i64 %641, %851
  %643 = inttoptr i64 %642 to ptr
  %644 = load i64, ptr %643, align 8
  %645 = add i64 %641, %854
  %646 = inttoptr i64 %645 to ptr
  %647 = load i64, ptr %646, align 8
  %648 = icmp ne i64 %644, %647
  %649 = zext i1 %648 to i64
  %650 = or i64 %639, %649
  br label %855
651:
  %652 = add nsw i64 %849, 1
  %653 = load i64, ptr %97, align 8
  %654 = shl i64 %653, 3
  %655 = add i64 %654, %851
  %656 = inttoptr i64 %655 to ptr
  %657 = load i64, ptr %656, align 8
  %658 = icmp eq i64 %657, 0
  br i1 %658, label %802, label %659
659:
  %660 = load i64, ptr %98, align 8
  %661 = shl nsw i64 %660, 3
  %662 = add nsw i64 %661, %851
  %663 = load i64, ptr %99, align 8
  store i64 0, ptr %62, align 8
  call fastcc void @4(ptr %62, i64 %662, i64 %663, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %31)
  %664 = load i64, ptr %62, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %839, label %858, label %867
665:
  store i64 %548, ptr %864, align 8
  %666 = getelementptr i8, ptr %864, i64 8
  store i64 %859, ptr %666, align 8
  %667 = getelementptr i8, ptr %864, i64 16
  store i64 -1, ptr %667, align 8
  %668 = getelementptr i8, ptr %864, i64 24
  store i64 1, ptr %668, align 8
  %669 = getelementptr i8, ptr %864, i64 40
  tail call void @llvm.memset.p0.i64(ptr noundef nonnull align 8 dereferenceable(16) %669, i8 0, i64 16, i1 false)
  tail call fastcc void @0(ptr null)
  br label %698
670:
  %671 = getelementptr i8, ptr %864, i64 8
  %672 = load i64, ptr %671, align 8
  %673 = icmp eq i64 %672, %859
  tail call fastcc void @0(ptr null)
  br i1 %673, label %698, label %674
674:
  %675 = phi i64 [ %689, %674 ], [ %859, %670 ]
  %676 = icmp slt i64 %675, 0
  %677 = select i1 %676, i64 %43, i64 0
  %678 = add i64 %677, %675
  %679 = mul i64 %678, %44
  %680 = getelementptr i64, ptr %42, i64 %679
  %681 = getelementptr i8, ptr %680, i64 8
  %682 = load i64, ptr %681, align 8
  %683 = icmp slt i64 %682, 0
  %684 = select i1 %683, i64 %43, i64 0
  %685 = add i64 %684, %682
  %686 = mul i64 %685, %44
  %687 = getelementptr i64, ptr %42, i64 %686
  %688 = getelementptr i8, ptr %687, i64 8
  %689 = load i64, ptr %688, align 8
  store i64 %689, ptr %681, align 8
  %690 = icmp slt i64 %689, 0
  %691 = select i1 %690, i64 %43, i64 0
  %692 = add i64 %691, %689
  %693 = mul i64 %692, %44
  %694 = getelementptr i64, ptr %42, i64 %693
  %695 = getelementptr i8, ptr %694, i64 8
  %696 = load i64, ptr %695, align 8
  %697 = icmp eq i64 %696, %689
  br i1 %697, label %698, label %674
698:
  %699 = phi i64 [ %863, %665 ], [ %863, %670 ], [ %693, %674 ]
  %700 = phi i64 [ %859, %665 ], [ %859, %670 ], [ %689, %674 ]
  tail call fastcc void @1(ptr null)
  %701 = getelementptr i64, ptr %42, i64 %699
  %702 = getelementptr i8, ptr %701, i64 48
  %703 = load i64, ptr %702, align 8
  %704 = icmp eq i64 %703, 0
  br i1 %704, label %705, label %802
705:
  %706 = icmp eq i64 %657, 1
  %707 = getelementptr i8, ptr %701, i64 40
  %708 = load i64, ptr %707, align 8
  br i1 %706, label %709, label %714
709:
  %710 = getelementptr i8, ptr %701, i64 24
  %711 = load i64, ptr %710, align 8
  %712 = mul nsw i64 %711, %556
  %713 = icmp slt i64 %708, %712
  br i1 %713, label %802, label %714
714:
  %715 = icmp eq i64 %708, 0
  br i1 %715, label %716, label %727
716:
  %717 = getelementptr i8, ptr %701, i64 32
  store i64 %657, ptr %717, align 8
  %718 = load i64, ptr %90, align 8
  %719 = icmp slt i64 %718, 0
  %720 = select i1 %719, i64 %43, i64 0
  %721 = add i64 %720, %718
  %722 = mul i64 %721, %44
  %723 = getelementptr i64, ptr %42, i64 %722
  %724 = getelementptr i8, ptr %723, i64 56
  store i64 %700, ptr %724, align 8
  %725 = load i64, ptr %90, align 8
  %726 = add nsw i64 %725, 1
  store i64 %726, ptr %90, align 8
  br label %727
727:
  %728 = getelementptr i8, ptr %864, i64 16
  %729 = load i64, ptr %728, align 8
  %730 = icmp eq i64 %729, %564
  br i1 %730, label %734, label %731
731:
  store i64 %564, ptr %728, align 8
  %732 = load i64, ptr %707, align 8
  %733 = add nsw i64 %732, 1
  store i64 %733, ptr %707, align 8
  br label %734
734:
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %735 = icmp slt i64 %849, -1
  %736 = select i1 %735, i64 %15, i64 0
  %737 = getelementptr i32, ptr %14, i64 %652
  %738 = getelementptr i32, ptr %737, i64 %736
  %739 = load i32, ptr %738, align 4
  %740 = sext i32 %739 to i64
  %741 = icmp slt i32 %739, 0
  %742 = select i1 %87, i1 true, i1 %741
  br i1 %742, label %743, label %744
743:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %886
744:
  %745 = mul nsw i64 %20, %740
  %746 = select i1 %735, i64 %17, i64 0
  %747 = getelementptr i32, ptr %16, i64 %652
  %748 = getelementptr i32, ptr %747, i64 %746
  %749 = load i32, ptr %748, align 4
  tail call fastcc void @1(ptr null)
  %750 = sext i32 %749 to i64
  %751 = icmp slt i32 %749, 0
  %752 = select i1 %751, i64 %19, i64 0
  %753 = add i64 %752, %750
  %754 = mul i64 %753, %20
  %755 = getelementptr i32, ptr %842, i64 %754
  %756 = load i32, ptr %755, align 4
  tail call fastcc void @1(ptr null)
  %757 = sext i32 %756 to i64
  %758 = add nsw i64 %745, %757
  br label %886
759:
  %760 = getelementptr i32, ptr %8, i64 %887
  %761 = load i32, ptr %760, align 4
  %762 = load i32, ptr %845, align 4
  %763 = icmp eq i32 %761, %762
  br i1 %763, label %764, label %770
764:
  %765 = getelementptr i32, ptr %10, i64 %887
  %766 = load i32, ptr %765, align 4
  %767 = load i32, ptr %847, align 4
  %768 = icmp eq i32 %766, %767
  %769 = zext i1 %768 to i64
  br label %770
770:
  %771 = phi i64 [ %769, %764 ], [ 0, %759 ], [ 0, %886 ]
  store i64 %771, ptr %702, align 8
  br label %802
772:
  %773 = icmp eq i64 %556, 0
  br i1 %773, label %774, label %776
774:
  %775 = load i64, ptr %90, align 8
  br label %776
776:
  %777 = phi i64 [ %775, %774 ], [ %557, %772 ]
  %778 = icmp slt i64 %777, 1
  br i1 %778, label %797, label %779
779:
  %780 = select i1 %773, i64 56, i64 64
  %781 = getelementptr i8, ptr %42, i64 %780
  br label %889
782:
  %783 = getelementptr i8, ptr %900, i64 48
  %784 = load i64, ptr %783, align 8
  %785 = icmp eq i64 %784, 0
  br i1 %785, label %786, label %794
786:
  %787 = icmp slt i64 %890, 0
  %788 = select i1 %787, i64 %43, i64 0
  %789 = add i64 %788, %890
  %790 = mul i64 %789, %44
  %791 = getelementptr i64, ptr %42, i64 %790
  %792 = getelementptr i8, ptr %791, i64 64
  store i64 %895, ptr %792, align 8
  %793 = add nsw i64 %890, 1
  br label %794
794:
  %795 = phi i64 [ %890, %782 ], [ %793, %786 ], [ %890, %889 ]
  %796 = icmp eq i64 %892, %777
  br i1 %796, label %797, label %889
797:
  %798 = phi i64 [ 0, %776 ], [ %795, %794 ]
  %799 = icmp ne i64 %798, 0
  %800 = select i1 %799, i1 true, i1 %100
  br i1 %800, label %555, label %801
801:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %910
802:
  %803 = phi i64 [ %652, %651 ], [ %652, %770 ], [ %849, %855 ], [ %652, %698 ], [ %652, %709 ]
  %804 = icmp samesign ugt i64 %850, 1
  br i1 %804, label %848, label %772
805:
  %806 = phi i64 [ %818, %810 ], [ 0, %560 ]
  %807 = phi i64 [ %820, %810 ], [ 0, %560 ]
  %808 = load i64, ptr %91, align 8
  %809 = icmp slt i64 %806, %808
  br i1 %809, label %572, label %565
810:
  %811 = sdiv i64 %564, %20
  %812 = srem i64 %564, %20
  %813 = xor i64 %812, %20
  %814 = icmp slt i64 %813, 0
  %815 = icmp ne i64 %812, 0
  %816 = and i1 %815, %814
  %817 = sext i1 %816 to i64
  %818 = add nsw i64 %811, %817
  %819 = select i1 %816, i64 %20, i64 0
  %820 = add i64 %819, %812
  br label %805
821:
  %822 = mul nsw i64 %602, %586
  %823 = icmp sgt i64 %601, 0
  %824 = icmp sgt i64 %586, 0
  %825 = icmp slt i64 %822, 1
  %826 = xor i1 %823, %825
  %827 = and i1 %824, %826
  br i1 %827, label %828, label %772
828:
  %829 = getelementptr i32, ptr %10, i64 %564
  %830 = getelementptr i32, ptr %8, i64 %564
  %831 = getelementptr i32, ptr %18, i64 %807
  %832 = getelementptr i64, ptr %12, i64 %806
  %833 = icmp slt i64 %806, 0
  %834 = select i1 %833, i64 %13, i64 0
  %835 = getelementptr i64, ptr %832, i64 %834
  %836 = load i64, ptr %835, align 8
  %837 = add nsw i64 %836, -1
  %838 = load i64, ptr %95, align 8
  %839 = icmp slt i64 %600, 1
  %840 = icmp slt i64 %807, 0
  %841 = select i1 %840, i64 %20, i64 0
  %842 = getelementptr i32, ptr %831, i64 %841
  %843 = icmp slt i32 %563, 0
  %844 = select i1 %843, i64 %9, i64 0
  %845 = getelementptr i32, ptr %830, i64 %844
  %846 = select i1 %843, i64 %11, i64 0
  %847 = getelementptr i32, ptr %829, i64 %846
  br label %848
848:
  %849 = phi i64 [ %837, %828 ], [ %803, %802 ]
  %850 = phi i64 [ %586, %828 ], [ %852, %802 ]
  %851 = phi i64 [ %838, %828 ], [ %853, %802 ]
  %852 = add nsw i64 %850, -1
  %853 = add i64 %851, %602
  %854 = load i64, ptr %96, align 8
  br i1 %550, label %604, label %621
855:
  %856 = phi i64 [ %650, %640 ], [ %639, %637 ]
  %857 = icmp eq i64 %856, 0
  br i1 %857, label %802, label %651
858:
  %859 = phi i64 [ %664, %659 ], [ %884, %867 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %860 = icmp slt i64 %859, 0
  %861 = select i1 %860, i64 %43, i64 0
  %862 = add i64 %861, %859
  %863 = mul i64 %862, %44
  %864 = getelementptr i64, ptr %42, i64 %863
  %865 = load i64, ptr %864, align 8
  %866 = icmp eq i64 %865, %548
  br i1 %866, label %670, label %665
867:
  %868 = phi i64 [ %884, %867 ], [ %664, %659 ]
  %869 = phi i64 [ %870, %867 ], [ 0, %659 ]
  %870 = add nuw nsw i64 %869, 1
  %871 = getelementptr i32, ptr %78, i64 %869
  %872 = load i32, ptr %871, align 4
  %873 = sext i32 %872 to i64
  %874 = icmp slt i64 %868, 0
  %875 = select i1 %874, i64 %46, i64 0
  %876 = add i64 %875, %868
  %877 = icmp slt i32 %872, 0
  %878 = select i1 %877, i64 %47, i64 0
  %879 = mul i64 %876, %47
  %880 = getelementptr i32, ptr %45, i64 %879
  %881 = getelementptr i32, ptr %880, i64 %878
  %882 = getelementptr i32, ptr %881, i64 %873
  %883 = load i32, ptr %882, align 4
  %884 = sext i32 %883 to i64
  %885 = icmp eq i64 %600, %870
  br i1 %885, label %858, label %867
886:
  %887 = phi i64 [ %740, %743 ], [ %758, %744 ]
  %888 = icmp sgt i64 %887, -1
  br i1 %888, label %759, label %770
889:
  %890 = phi i64 [ %795, %794 ], [ 0, %779 ]
  %891 = phi i64 [ %892, %794 ], [ 0, %779 ]
  %892 = add nuw nsw i64 %891, 1
  %893 = mul i64 %891, %44
  %894 = getelementptr i64, ptr %781, i64 %893
  %895 = load i64, ptr %894, align 8
  %896 = icmp slt i64 %895, 0
  %897 = select i1 %896, i64 %43, i64 0
  %898 = add i64 %897, %895
  %899 = mul i64 %898, %44
  %900 = getelementptr i64, ptr %42, i64 %899
  %901 = getelementptr i8, ptr %900, i64 40
  %902 = load i64, ptr %901, align 8
  %903 = getelementptr i8, ptr %900, i64 24
  %904 = load i64, ptr %903, align 8
  %905 = mul nsw i64 %904, %561
  %906 = icmp eq i64 %902, %905
  br i1 %906, label %782, label %794
907:
  ret void
908:
  %909 = phi i64 [ -1, %581 ], [ -2, %589 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %909, ptr %0, align 8
  br label %907
910:
  %911 = phi i64 [ 0, %801 ], [ %557, %555 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %911, ptr %101, align 8
  tail call fastcc void @1(ptr null)
  %912 = load i64, ptr %101, align 8
  %913 = icmp eq i64 %912, 0
  br i1 %913, label %914, label %1149
914:
  %915 = load i64, ptr %90, align 8
  %916 = icmp slt i64 %915, 1
  br i1 %916, label %1144, label %1210
917:
  %918 = getelementptr i8, ptr %1222, i64 48
  %919 = load i64, ptr %918, align 8
  %920 = icmp eq i64 %919, 0
  br label %921
921:
  %922 = phi i1 [ %920, %917 ], [ false, %1210 ]
  %923 = or i1 %1211, %922
  %924 = icmp eq i64 %915, %1213
  br i1 %924, label %925, label %1210
925:
  br i1 %923, label %926, label %1144
926:
  store i64 0, ptr %57, align 8
  store i64 0, ptr %58, align 8
  store i64 0, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %927 = load i64, ptr %2, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %928 = icmp sgt i64 %927, 3
  %929 = and i64 %927, 2
  %930 = icmp eq i64 %929, 0
  %931 = and i64 %927, 1
  %932 = icmp eq i64 %931, 0
  br label %1039
933:
  %934 = phi i64 [ %935, %933 ], [ 0, %1046 ]
  %935 = add nuw nsw i64 %934, 1
  %936 = getelementptr i64, ptr %4, i64 %934
  %937 = getelementptr i8, ptr %936, i64 16
  %938 = load i64, ptr %937, align 8
  %939 = icmp slt i64 %1047, %938
  br i1 %939, label %940, label %933
940:
  %941 = phi i64 [ 0, %1046 ], [ %935, %933 ]
  %942 = mul i64 %941, %3
  %943 = getelementptr i64, ptr %2, i64 %942
  tail call fastcc void @0(ptr null)
  %944 = getelementptr i64, ptr %4, i64 %941
  %945 = load i64, ptr %944, align 8
  %946 = sub nsw i64 %1047, %945
  store i64 0, ptr %57, align 8
  call fastcc void @3(ptr %57, ptr readonly %943, ptr readonly %5, i64 %946)
  %947 = load i64, ptr %57, align 8
  tail call fastcc void @1(ptr null)
  br i1 %69, label %948, label %955
948:
  %949 = icmp slt i32 %1044, 0
  %950 = select i1 %949, i64 %38, i64 0
  %951 = add i64 %950, %1045
  %952 = mul i64 %951, %39
  %953 = getelementptr i8, ptr %37, i64 %952
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %58, align 8
  call fastcc void @5(ptr %58, ptr readonly %953, i64 %93, ptr %76, i64 %52, ptr %78, i64 %52)
  %954 = load i64, ptr %58, align 8
  tail call fastcc void @1(ptr null)
  br label %955
955:
  %956 = phi i64 [ %954, %948 ], [ %1040, %940 ]
  %957 = load i64, ptr %94, align 8
  %958 = shl nsw i64 %957, 3
  %959 = icmp eq i64 %957, 0
  br i1 %959, label %1226, label %1059
960:
  %961 = load i64, ptr %96, align 8
  br i1 %928, label %962, label %979
962:
  %963 = phi i64 [ %976, %962 ], [ 0, %960 ]
  %964 = phi i64 [ %975, %962 ], [ 0, %960 ]
  %965 = shl nsw i64 %963, 3
  %966 = add nsw i64 %965, %1072
  %967 = add nsw i64 %965, %961
  %968 = inttoptr i64 %966 to ptr
  %969 = load <4 x i64>, ptr %968, align 8
  %970 = inttoptr i64 %967 to ptr
  %971 = load <4 x i64>, ptr %970, align 8
  %972 = icmp ne <4 x i64> %969, %971
  %973 = bitcast <4 x i1> %972 to i4
  %974 = zext i4 %973 to i64
  %975 = or i64 %964, %974
  %976 = add nuw nsw i64 %963, 4
  %977 = add nuw nsw i64 %963, 8
  %978 = icmp sgt i64 %977, %927
  br i1 %978, label %979, label %962
979:
  %980 = phi i64 [ 0, %960 ], [ %976, %962 ]
  %981 = phi i64 [ 0, %960 ], [ %975, %962 ]
  br i1 %930, label %995, label %982
982:
  %983 = shl nsw i64 %980, 3
  %984 = add nsw i64 %983, %1072
  %985 = add nsw i64 %983, %961
  %986 = inttoptr i64 %984 to ptr
  %987 = load <2 x i64>, ptr %986, align 8
  %988 = inttoptr i64 %985 to ptr
  %989 = load <2 x i64>, ptr %988, align 8
  %990 = icmp ne <2 x i64> %987, %989
  %991 = bitcast <2 x i1> %990 to i2
  %992 = zext i2 %991 to i64
  %993 = or i64 %981, %992
  %994 = add nsw i64 %980, 2
  br label %995
995:
  %996 = phi i64 [ %994, %982 ], [ %980, %979 ]
  %997 = phi i64 [ %993, %982 ], [ %981, %979 ]
  br i1 %932, label %1081, label %998
998:
  %999 = shl i64 %996, 3
  %1000 = add i64 %999, %1072
  %1001 = inttoptr i64 %1000 to ptr
  %1002 = load i64, ptr %1001, align 8
  %1003 = add i64 %999, %961
  %1004 = inttoptr i64 %1003 to ptr
  %1005 = load i64, ptr %1004, align 8
  %1006 = icmp ne i64 %1002, %1005
  %1007 = zext i1 %1006 to i64
  %1008 = or i64 %997, %1007
  br label %1081
1009:
  %1010 = load i64, ptr %98, align 8
  %1011 = shl nsw i64 %1010, 3
  %1012 = add nsw i64 %1011, %1072
  %1013 = load i64, ptr %99, align 8
  store i64 0, ptr %59, align 8
  call fastcc void @4(ptr %59, i64 %1012, i64 %1013, ptr %30, i64 %31, i64 %32, ptr %33, i64 %34, i64 %31)
  %1014 = load i64, ptr %59, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %1068, label %1084, label %1094
1015:
  %1016 = phi i1 [ %1143, %1137 ], [ %1070, %1081 ], [ %1070, %1069 ]
  %1017 = icmp samesign ugt i64 %1071, 1
  br i1 %1017, label %1069, label %1018
1018:
  %1019 = select i1 %1016, i32 -1, i32 %29
  %1020 = icmp slt i32 %1044, 0
  %1021 = select i1 %1020, i64 %9, i64 0
  %1022 = getelementptr i32, ptr %8, i64 %1021
  %1023 = getelementptr i32, ptr %1022, i64 %1045
  store i32 %1019, ptr %1023, align 4
  br i1 %1016, label %1037, label %1029
1024:
  %1025 = icmp slt i32 %1044, 0
  %1026 = select i1 %1025, i64 %9, i64 0
  %1027 = getelementptr i32, ptr %8, i64 %1026
  %1028 = getelementptr i32, ptr %1027, i64 %1045
  store i32 %29, ptr %1028, align 4
  br label %1029
1029:
  %1030 = load i64, ptr %103, align 8
  %1031 = icmp slt i64 %1030, 0
  %1032 = select i1 %1031, i64 %54, i64 0
  %1033 = getelementptr i32, ptr %53, i64 %1030
  %1034 = getelementptr i32, ptr %1033, i64 %1032
  store i32 %1044, ptr %1034, align 4
  %1035 = load i64, ptr %103, align 8
  %1036 = add nsw i64 %1035, 1
  store i64 %1036, ptr %103, align 8
  br label %1037
1037:
  %1038 = icmp eq i64 %1172, %1042
  br i1 %1038, label %1227, label %1039
1039:
  %1040 = phi i64 [ 0, %926 ], [ %956, %1037 ]
  %1041 = phi i64 [ 0, %926 ], [ %1042, %1037 ]
  %1042 = add nuw nsw i64 %1041, 1
  %1043 = getelementptr i32, ptr %1174, i64 %1041
  %1044 = load i32, ptr %1043, align 4
  %1045 = sext i32 %1044 to i64
  br i1 %86, label %1046, label %1050
1046:
  %1047 = phi i64 [ %1058, %1050 ], [ 0, %1039 ]
  %1048 = load i64, ptr %91, align 8
  %1049 = icmp slt i64 %1047, %1048
  br i1 %1049, label %940, label %933
1050:
  %1051 = sdiv i64 %1045, %20
  %1052 = srem i64 %1045, %20
  %1053 = xor i64 %1052, %20
  %1054 = icmp slt i64 %1053, 0
  %1055 = icmp ne i64 %1052, 0
  %1056 = and i1 %1055, %1054
  %1057 = sext i1 %1056 to i64
  %1058 = add nsw i64 %1051, %1057
  br label %1046
1059:
  %1060 = mul nsw i64 %958, %947
  %1061 = icmp sgt i64 %957, 0
  %1062 = icmp sgt i64 %947, 0
  %1063 = icmp slt i64 %1060, 1
  %1064 = xor i1 %1061, %1063
  %1065 = select i1 %1064, i1 %1062, i1 false
  br i1 %1065, label %1066, label %1024
1066:
  %1067 = load i64, ptr %95, align 8
  %1068 = icmp slt i64 %956, 1
  br label %1069
1069:
  %1070 = phi i1 [ false, %1066 ], [ %1016, %1015 ]
  %1071 = phi i64 [ %947, %1066 ], [ %1073, %1015 ]
  %1072 = phi i64 [ %1067, %1066 ], [ %1074, %1015 ]
  %1073 = add nsw i64 %1071, -1
  %1074 = add i64 %1072, %958
  %1075 = load i64, ptr %97, align 8
  %1076 = shl i64 %1075, 3
  %1077 = add i64 %1076, %1072
  %1078 = inttoptr i64 %1077 to ptr
  %1079 = load i64, ptr %1078, align 8
  %1080 = icmp eq i64 %1079, 2
  br i1 %1080, label %960, label %1015
1081:
  %1082 = phi i64 [ %1008, %998 ], [ %997, %995 ]
  %1083 = icmp eq i64 %1082, 0
  br i1 %1083, label %1015, label %1009
1084:
  %1085 = phi i64 [ %1014, %1009 ], [ %1111, %1094 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @0(ptr null)
  %1086 = icmp slt i64 %1085, 0
  %1087 = select i1 %1086, i64 %43, i64 0
  %1088 = add i64 %1087, %1085
  %1089 = mul i64 %1088, %44
  %1090 = getelementptr i64, ptr %42, i64 %1089
  %1091 = getelementptr i8, ptr %1090, i64 8
  %1092 = load i64, ptr %1091, align 8
  %1093 = icmp eq i64 %1092, %1085
  br i1 %1093, label %1137, label %1113
1094:
  %1095 = phi i64 [ %1111, %1094 ], [ %1014, %1009 ]
  %1096 = phi i64 [ %1097, %1094 ], [ 0, %1009 ]
  %1097 = add nuw nsw i64 %1096, 1
  %1098 = getelementptr i32, ptr %78, i64 %1096
  %1099 = load i32, ptr %1098, align 4
  %1100 = sext i32 %1099 to i64
  %1101 = icmp slt i64 %1095, 0
  %1102 = select i1 %1101, i64 %46, i64 0
  %1103 = add i64 %1102, %1095
  %1104 = icmp slt i32 %1099, 0
  %1105 = select i1 %1104, i64 %47, i64 0
  %1106 = mul i64 %1103, %47
  %1107 = getelementptr i32, ptr %45, i64 %1106
  %1108 = getelementptr i32, ptr %1107, i64 %1105
  %1109 = getelementptr i32, ptr %1108, i64 %1100
  %1110 = load i32, ptr %1109, align 4
  %1111 = sext i32 %1110 to i64
  %1112 = icmp eq i64 %956, %1097
  br i1 %1112, label %1084, label %1094
1113:
  %1114 = phi i64 [ %1128, %1113 ], [ %1085, %1084 ]
  %1115 = icmp slt i64 %1114, 0
  %1116 = select i1 %1115, i64 %43, i64 0
  %1117 = add i64 %1116, %1114
  %1118 = mul i64 %1117, %44
  %1119 = getelementptr i64, ptr %42, i64 %1118
  %1120 = getelementptr i8, ptr %1119, i64 8
  %1121 = load i64, ptr %1120, align 8
  %1122 = icmp slt i64 %1121, 0
  %1123 = select i1 %1122, i64 %43, i64 0
  %1124 = add i64 %1123, %1121
  %1125 = mul i64 %1124, %44
  %1126 = getelementptr i64, ptr %42, i64 %1125
  %1127 = getelementptr i8, ptr %1126, i64 8
  %1128 = load i64, ptr %1127, align 8
  store i64 %1128, ptr %1120, align 8
  %1129 = icmp slt i64 %1128, 0
  %1130 = select i1 %1129, i64 %43, i64 0
  %1131 = add i64 %1130, %1128
  %1132 = mul i64 %1131, %44
  %1133 = getelementptr i64, ptr %42, i64 %1132
  %1134 = getelementptr i8, ptr %1133, i64 8
  %1135 = load i64, ptr %1134, align 8
  %1136 = icmp eq i64 %1135, %1128
  br i1 %1136, label %1137, label %1113
1137:
  %1138 = phi i64 [ %1089, %1084 ], [ %1132, %1113 ]
  tail call fastcc void @1(ptr null)
  %1139 = getelementptr i64, ptr %42, i64 %1138
  %1140 = getelementptr i8, ptr %1139, i64 48
  %1141 = load i64, ptr %1140, align 8
  %1142 = icmp eq i64 %1141, 0
  %1143 = or i1 %1070, %1142
  br label %1015
1144:
  %1145 = load i64, ptr %102, align 8
  %1146 = add nsw i64 %1145, 1
  store i64 %1146, ptr %102, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1147 = tail call i64 @llvm.smax.i64(i64 %1172, i64 1)
  br label %1228
1148:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 0, ptr %0, align 8
  br label %907
1149:
  tail call fastcc void @1(ptr null)
  %1150 = icmp sgt i64 %1153, 1
  br i1 %1150, label %1151, label %1148
1151:
  %1152 = phi i64 [ %64, %67 ], [ %1155, %1149 ]
  %1153 = phi i64 [ %65, %67 ], [ %1154, %1149 ]
  %1154 = add nsw i64 %1153, -1
  %1155 = add i64 %1152, 1
  store i64 %1152, ptr %55, align 8
  %1156 = icmp slt i64 %1152, -1
  %1157 = select i1 %1156, i64 %27, i64 0
  %1158 = getelementptr i64, ptr %26, i64 %1152
  %1159 = getelementptr i8, ptr %1158, i64 8
  %1160 = getelementptr i64, ptr %1159, i64 %1157
  %1161 = load i64, ptr %1160, align 8
  %1162 = icmp slt i64 %1152, 0
  %1163 = select i1 %1162, i64 %27, i64 0
  %1164 = getelementptr i64, ptr %1158, i64 %1163
  %1165 = load i64, ptr %1164, align 8
  %1166 = icmp slt i64 %1165, 0
  %1167 = select i1 %1166, i64 %25, i64 0
  %1168 = add i64 %1167, %1165
  %1169 = icmp slt i64 %1168, 0
  br i1 %1169, label %1176, label %1177
1170:
  %1171 = phi i64 [ %25, %1191 ], [ %1189, %1188 ]
  %1172 = sub i64 %1171, %1182
  %1173 = tail call i64 @llvm.smax.i64(i64 %1172, i64 0)
  %1174 = getelementptr i32, ptr %24, i64 %1182
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %1175 = icmp sgt i64 %1172, 0
  br i1 %1175, label %1192, label %105
1176:
  br label %1177
1177:
  %1178 = phi i64 [ 0, %1176 ], [ %1168, %1151 ]
  %1179 = icmp slt i64 %1168, %25
  br i1 %1179, label %1181, label %1180
1180:
  br label %1181
1181:
  %1182 = phi i64 [ %25, %1180 ], [ %1178, %1177 ]
  %1183 = icmp slt i64 %1161, 0
  %1184 = select i1 %1183, i64 %25, i64 0
  %1185 = add i64 %1184, %1161
  %1186 = icmp slt i64 %1185, 0
  br i1 %1186, label %1187, label %1188
1187:
  br label %1188
1188:
  %1189 = phi i64 [ 0, %1187 ], [ %1185, %1181 ]
  %1190 = icmp slt i64 %1185, %25
  br i1 %1190, label %1170, label %1191
1191:
  br label %1170
1192:
  %1193 = phi i1 [ %1207, %1192 ], [ false, %1170 ]
  %1194 = phi i64 [ %1198, %1192 ], [ 0, %1170 ]
  %1195 = shl i64 %1194, 2
  %1196 = getelementptr i8, ptr %1174, i64 %1195
  %1197 = load i32, ptr %1196, align 4
  %1198 = add nuw nsw i64 %1194, 1
  %1199 = sext i32 %1197 to i64
  %1200 = icmp slt i32 %1197, 0
  %1201 = select i1 %1200, i64 %7, i64 0
  %1202 = getelementptr i8, ptr %6, i64 %1199
  %1203 = getelementptr i8, ptr %1202, i64 %1201
  %1204 = load i8, ptr %1203, align 1
  %1205 = and i8 %1204, 4
  %1206 = icmp ne i8 %1205, 0
  %1207 = or i1 %1193, %1206
  %1208 = icmp eq i64 %1198, %1172
  br i1 %1208, label %104, label %1192
1209:
  store ptr null, ptr %1, align 8
  br label %907
1210:
  %1211 = phi i1 [ %923, %921 ], [ false, %914 ]
  %1212 = phi i64 [ %1213, %921 ], [ 0, %914 ]
  %1213 = add nuw nsw i64 %1212, 1
  %1214 = mul i64 %1212, %44
  %1215 = getelementptr i64, ptr %42, i64 %1214
  %1216 = getelementptr i8, ptr %1215, i64 56
  %1217 = load i64, ptr %1216, align 8
  %1218 = icmp slt i64 %1217, 0
  %1219 = select i1 %1218, i64 %43, i64 0
  %1220 = add i64 %1219, %1217
  %1221 = mul i64 %1220, %44
  %1222 = getelementptr i64, ptr %42, i64 %1221
  %1223 = getelementptr i8, ptr %1222, i64 32
  %1224 = load i64, ptr %1223, align 8
  %1225 = icmp eq i64 %1224, 2
  br i1 %1225, label %917, label %921
1226:
  store ptr null, ptr %1, align 8
  br label %907
1227:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %1149
1228:
  %1229 = phi i64 [ %1233, %1228 ], [ 0, %1144 ]
  %1230 = shl i64 %1229, 2
  %1231 = getelementptr i8, ptr %1174, i64 %1230
  %1232 = load i32, ptr %1231, align 4
  %1233 = add nuw nsw i64 %1229, 1
  %1234 = sext i32 %1232 to i64
  %1235 = icmp slt i32 %1232, 0
  %1236 = select i1 %1235, i64 %7, i64 0
  %1237 = getelementptr i8, ptr %6, i64 %1234
  %1238 = getelementptr i8, ptr %1237, i64 %1236
  %1239 = load i8, ptr %1238, align 1
  %1240 = or i8 %1239, 16
  store i8 %1240, ptr %1238, align 1
  %1241 = load i64, ptr %102, align 8
  %1242 = select i1 %1235, i64 %9, i64 0
  %1243 = getelementptr i32, ptr %8, i64 %1234
  %1244 = getelementptr i32, ptr %1243, i64 %1242
  %1245 = trunc i64 %1241 to i32
  %1246 = xor i32 %1245, -1
  store i32 %1246, ptr %1244, align 4
  %1247 = icmp eq i64 %1233, %1147
  br i1 %1247, label %1149, label %1228
}
define internal fastcc void @3(ptr noalias nonnull writeonly %0, ptr readonly %1, ptr readonly %2, i64 %3) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %5 = getelementptr i8, ptr %1, i64 80
  %6 = load i64, ptr %5, align 8
  %7 = load i64, ptr %1, align 8
  %8 = shl i64 %3, 3
  %9 = mul i64 %8, %7
  %10 = add nsw i64 %9, %6
  %11 = getelementptr i8, ptr %2, i64 8
  %12 = load i64, ptr %11, align 8
  %13 = icmp sgt i64 %7, 3
  br i1 %13, label %14, label %25
14:
  %15 = phi i64 [ %22, %14 ], [ 0, %4 ]
  %16 = shl nsw i64 %15, 3
  %17 = add nsw i64 %16, %10
  %18 = add nsw i64 %16, %12
  %19 = inttoptr i64 %18 to ptr
  %20 = inttoptr i64 %17 to ptr
  %21 = load <4 x i64>, ptr %20, align 8
  store <4 x i64> %21, ptr %19, align 8
  %22 = add nuw nsw i64 %15, 4
  %23 = add nuw nsw i64 %15, 8
  %24 = icmp sgt i64 %23, %7
  br i1 %24, label %25, label %14
25:
  %26 = phi i64 [ 0, %4 ], [ %22, %14 ]
  %27 = and i64 %7, 2
  %28 = icmp eq i64 %27, 0
  br i1 %28, label %37, label %29
29:
  %30 = shl nsw i64 %26, 3
  %31 = add nsw i64 %30, %10
  %32 = add nsw i64 %30, %12
  %33 = inttoptr i64 %32 to ptr
  %34 = inttoptr i64 %31 to ptr
  %35 = load <2 x i64>, ptr %34, align 8
  store <2 x i64> %35, ptr %33, align 8
  %36 = add nsw i64 %26, 2
  br label %37
37:
  %38 = phi i64 [ %36, %29 ], [ %26, %25 ]
  %39 = and i64 %7, 1
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %48, label %41
41:
  %42 = shl i64 %38, 3
  %43 = add i64 %42, %10
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = add i64 %42, %12
  %47 = inttoptr i64 %46 to ptr
  store i64 %45, ptr %47, align 8
  br label %48
48:
  tail call fastcc void @1(ptr null)
  %49 = getelementptr i8, ptr %2, i64 40
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, 8
  %52 = inttoptr i64 %51 to ptr
  store i64 0, ptr %52, align 8
  %53 = load i64, ptr %2, align 8
  %54 = load i64, ptr %11, align 8
  %55 = getelementptr i8, ptr %2, i64 16
  %56 = load i64, ptr %55, align 8
  %57 = getelementptr i8, ptr %2, i64 24
  %58 = load i64, ptr %57, align 8
  %59 = getelementptr i8, ptr %2, i64 32
  %60 = load i64, ptr %59, align 8
  %61 = load i64, ptr %49, align 8
  tail call fastcc void @1(ptr null)
  %62 = inttoptr i64 %53 to ptr
  %63 = tail call i64 %62(i64 %54, i64 %56, i64 %58, i64 %60, i64 %61)
  store i64 %63, ptr %0, align 8
  ret void
}
define internal fastcc void @4(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, ptr %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %10 = icmp slt i64 %2, 1
  br i1 %10, label %11, label %68
11:
  %12 = phi i64 [ 0, %9 ], [ %79, %68 ]
  %13 = add nsw i64 %7, -1
  %14 = and i64 %12, %13
  %15 = icmp slt i64 %14, 0
  %16 = select i1 %15, i64 %7, i64 0
  %17 = getelementptr i64, ptr %6, i64 %14
  %18 = getelementptr i64, ptr %17, i64 %16
  %19 = load i64, ptr %18, align 8
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %48, label %21
21:
  %22 = phi i64 [ %41, %39 ], [ %14, %11 ]
  %23 = icmp slt i64 %22, 0
  %24 = select i1 %23, i64 %7, i64 0
  %25 = getelementptr i64, ptr %6, i64 %22
  %26 = getelementptr i64, ptr %25, i64 %24
  %27 = load i64, ptr %26, align 8
  %28 = add nsw i64 %27, -1
  br i1 %10, label %38, label %29
29:
  %30 = icmp sgt i64 %27, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = add i64 %31, %28
  %33 = mul i64 %32, %5
  %34 = getelementptr i64, ptr %3, i64 %33
  br label %81
35:
  br i1 %92, label %38, label %39
36:
  %37 = phi i64 [ %8, %61 ], [ -1, %60 ], [ %28, %38 ]
  tail call fastcc void @1(ptr null)
  store i64 %37, ptr %0, align 8
  ret void
38:
  tail call fastcc void @1(ptr null)
  br label %36
39:
  %40 = add nsw i64 %22, 1
  %41 = and i64 %40, %13
  %42 = icmp slt i64 %41, 0
  %43 = select i1 %42, i64 %7, i64 0
  %44 = getelementptr i64, ptr %6, i64 %41
  %45 = getelementptr i64, ptr %44, i64 %43
  %46 = load i64, ptr %45, align 8
  %47 = icmp eq i64 %46, 0
  br i1 %47, label %50, label %21
48:
  %49 = icmp eq i64 %8, %4
  br i1 %49, label %60, label %52
50:
  %51 = icmp eq i64 %8, %4
  br i1 %51, label %60, label %53
52:
  br i1 %10, label %61, label %53
53:
  %54 = phi i64 [ %14, %52 ], [ %41, %50 ]
  %55 = icmp slt i64 %8, 0
  %56 = select i1 %55, i64 %4, i64 0
  %57 = add i64 %56, %8
  %58 = mul i64 %57, %5
  %59 = getelementptr i64, ptr %3, i64 %58
  br label %94
60:
  tail call fastcc void @1(ptr null)
  br label %36
61:
  %62 = phi i64 [ %14, %52 ], [ %54, %94 ]
  tail call fastcc void @1(ptr null)
  %63 = add nsw i64 %8, 1
  %64 = icmp slt i64 %62, 0
  %65 = select i1 %64, i64 %7, i64 0
  %66 = getelementptr i64, ptr %6, i64 %62
  %67 = getelementptr i64, ptr %66, i64 %65
  store i64 %63, ptr %67, align 8
  br label %36
68:
  %69 = phi i64 [ %79, %68 ], [ 0, %9 ]
  %70 = phi i64 [ %71, %68 ], [ 0, %9 ]
  %71 = add nuw nsw i64 %70, 1
  %72 = shl i64 %70, 3
  %73 = add i64 %72, %1
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = xor i64 %75, %69
  %77 = mul i64 %76, -7046029254386353131
  %78 = lshr i64 %77, 29
  %79 = xor i64 %78, %77
  %80 = icmp eq i64 %2, %71
  br i1 %80, label %11, label %68
81:
  %82 = phi i1 [ true, %29 ], [ %92, %81 ]
  %83 = phi i64 [ 0, %29 ], [ %84, %81 ]
  %84 = add nuw nsw i64 %83, 1
  %85 = getelementptr i64, ptr %34, i64 %83
  %86 = load i64, ptr %85, align 8
  %87 = shl i64 %83, 3
  %88 = add i64 %87, %1
  %89 = inttoptr i64 %88 to ptr
  %90 = load i64, ptr %89, align 8
  %91 = icmp eq i64 %86, %90
  %92 = and i1 %82, %91
  %93 = icmp eq i64 %2, %84
  br i1 %93, label %35, label %81
94:
  %95 = phi i64 [ 0, %53 ], [ %96, %94 ]
  %96 = add nuw nsw i64 %95, 1
  %97 = shl i64 %95, 3
  %98 = add i64 %97, %1
  %99 = inttoptr i64 %98 to ptr
  %100 = load i64, ptr %99, align 8
  %101 = getelementptr i64, ptr %59, i64 %95
  store i64 %100, ptr %101, align 8
  %102 = icmp eq i64 %2, %96
  br i1 %102, label %61, label %94
}
define internal fastcc void @5(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, ptr writeonly %5, i64 %6) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %8 = icmp slt i64 %2, 1
  br i1 %8, label %9, label %55
9:
  tail call fastcc void @1(ptr null)
  %10 = add i64 %2, -1
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %53, label %12
12:
  %13 = phi i64 [ %51, %50 ], [ 0, %9 ]
  %14 = phi i64 [ %15, %50 ], [ 1, %9 ]
  %15 = add nuw i64 %14, 1
  %16 = getelementptr i32, ptr %3, i64 %14
  %17 = getelementptr i8, ptr %16, i64 -4
  %18 = load i32, ptr %17, align 4
  %19 = load i32, ptr %16, align 4
  %20 = icmp sgt i32 %18, %19
  br i1 %20, label %21, label %50
21:
  %22 = phi i64 [ %40, %42 ], [ %13, %12 ]
  %23 = phi i64 [ %29, %42 ], [ %14, %12 ]
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %4, i64 0
  %26 = getelementptr i32, ptr %3, i64 %23
  %27 = getelementptr i32, ptr %26, i64 %25
  %28 = load i32, ptr %27, align 4
  %29 = add nsw i64 %23, -1
  %30 = icmp sgt i64 %23, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = getelementptr i32, ptr %3, i64 %29
  %33 = getelementptr i32, ptr %32, i64 %31
  %34 = load i32, ptr %33, align 4
  store i32 %28, ptr %33, align 4
  store i32 %34, ptr %27, align 4
  %35 = icmp slt i64 %22, 0
  %36 = select i1 %35, i64 %6, i64 0
  %37 = getelementptr i32, ptr %5, i64 %22
  %38 = getelementptr i32, ptr %37, i64 %36
  %39 = trunc i64 %29 to i32
  store i32 %39, ptr %38, align 4
  %40 = add nsw i64 %22, 1
  %41 = icmp eq i64 %29, 0
  br i1 %41, label %50, label %42
42:
  %43 = icmp slt i64 %23, 2
  %44 = select i1 %43, i64 %4, i64 0
  %45 = getelementptr i8, ptr %26, i64 -8
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = load i32, ptr %33, align 4
  %49 = icmp sgt i32 %47, %48
  br i1 %49, label %21, label %50
50:
  %51 = phi i64 [ %13, %12 ], [ %40, %21 ], [ %40, %42 ]
  %52 = icmp eq i64 %15, %2
  br i1 %52, label %53, label %12
53:
  %54 = phi i64 [ 0, %9 ], [ %51, %50 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %7 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = getelementptr i8, ptr %1, i64 %56
  %59 = load i8, ptr %58, align 1
  %60 = getelementptr i32, ptr %3, i64 %56
  %61 = zext i8 %59 to i32
  store i32 %61, ptr %60, align 4
  %62 = icmp eq i64 %2, %57
  br i1 %62, label %9, label %55
}
define internal fastcc void @6(ptr noalias nonnull writeonly %0, ptr readonly %1, i64 %2, ptr %3, i64 %4, ptr writeonly %5, i64 %6) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %8 = icmp slt i64 %2, 1
  br i1 %8, label %9, label %55
9:
  tail call fastcc void @1(ptr null)
  %10 = add i64 %2, -1
  %11 = icmp slt i64 %10, 1
  br i1 %11, label %53, label %12
12:
  %13 = phi i64 [ %51, %50 ], [ 0, %9 ]
  %14 = phi i64 [ %15, %50 ], [ 1, %9 ]
  %15 = add nuw i64 %14, 1
  %16 = getelementptr i32, ptr %3, i64 %14
  %17 = getelementptr i8, ptr %16, i64 -4
  %18 = load i32, ptr %17, align 4
  %19 = load i32, ptr %16, align 4
  %20 = icmp sgt i32 %18, %19
  br i1 %20, label %21, label %50
21:
  %22 = phi i64 [ %40, %42 ], [ %13, %12 ]
  %23 = phi i64 [ %29, %42 ], [ %14, %12 ]
  %24 = icmp slt i64 %23, 0
  %25 = select i1 %24, i64 %4, i64 0
  %26 = getelementptr i32, ptr %3, i64 %23
  %27 = getelementptr i32, ptr %26, i64 %25
  %28 = load i32, ptr %27, align 4
  %29 = add nsw i64 %23, -1
  %30 = icmp sgt i64 %23, 0
  %31 = select i1 %30, i64 0, i64 %4
  %32 = getelementptr i32, ptr %3, i64 %29
  %33 = getelementptr i32, ptr %32, i64 %31
  %34 = load i32, ptr %33, align 4
  store i32 %28, ptr %33, align 4
  store i32 %34, ptr %27, align 4
  %35 = icmp slt i64 %22, 0
  %36 = select i1 %35, i64 %6, i64 0
  %37 = getelementptr i32, ptr %5, i64 %22
  %38 = getelementptr i32, ptr %37, i64 %36
  %39 = trunc i64 %29 to i32
  store i32 %39, ptr %38, align 4
  %40 = add nsw i64 %22, 1
  %41 = icmp eq i64 %29, 0
  br i1 %41, label %50, label %42
42:
  %43 = icmp slt i64 %23, 2
  %44 = select i1 %43, i64 %4, i64 0
  %45 = getelementptr i8, ptr %26, i64 -8
  %46 = getelementptr i32, ptr %45, i64 %44
  %47 = load i32, ptr %46, align 4
  %48 = load i32, ptr %33, align 4
  %49 = icmp sgt i32 %47, %48
  br i1 %49, label %21, label %50
50:
  %51 = phi i64 [ %13, %12 ], [ %40, %21 ], [ %40, %42 ]
  %52 = icmp eq i64 %15, %2
  br i1 %52, label %53, label %12
53:
  %54 = phi i64 [ 0, %9 ], [ %51, %50 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  store i64 %54, ptr %0, align 8
  ret void
55:
  %56 = phi i64 [ %57, %55 ], [ 0, %7 ]
  %57 = add nuw nsw i64 %56, 1
  %58 = getelementptr i32, ptr %1, i64 %56
  %59 = load i32, ptr %58, align 4
  %60 = getelementptr i32, ptr %3, i64 %56
  store i32 %59, ptr %60, align 4
  %61 = icmp eq i64 %2, %57
  br i1 %61, label %9, label %55
}
define i64 @sift(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, ptr readonly %5, i64 %6, ptr %7, i64 %8, ptr %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr readonly %15, i64 %16, ptr readonly %17, i64 %18, ptr readonly %19, i64 %20, i64 %21, ptr readonly %22, i64 %23, i64 %24, ptr readonly %25, i64 %26, ptr readonly %27, i64 %28, i64 %29, i64 %30, ptr %31, i64 %32, i64 %33, ptr %34, i64 %35, i64 %36, i64 %37, ptr %38, i64 %39, i64 %40, ptr %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr readonly %46, i64 %47, i64 %48, ptr %49, i64 %50, i64 %51, ptr %52, i64 %53, i64 %54, ptr writeonly %55, i64 %56, ptr %57, i64 %58) nounwind {
  %60 = alloca i64, align 8
  %61 = alloca ptr, align 8
  %62 = trunc i64 %30 to i32
  call fastcc void @2(ptr %60, ptr %61, ptr %0, i64 %2, ptr %3, ptr %5, ptr %7, i64 %8, ptr %9, i64 %10, ptr %11, i64 %12, ptr %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %18, ptr %19, i64 %20, i64 %21, ptr %22, i64 %23, i64 %24, ptr %25, i64 %26, ptr %27, i64 %28, i64 %29, i32 %62, ptr %31, i64 %32, i64 %33, ptr %34, i64 %35, i64 %36, i64 %37, ptr %38, i64 %39, i64 %40, ptr %41, i64 %42, ptr %43, i64 %44, i64 %45, ptr %46, i64 %47, i64 %48, ptr %49, i64 %50, i64 %51, ptr %52, i64 %54, ptr %55, i64 %56, ptr %57)
  %63 = load i64, ptr %60, align 8
  ret i64 %63
}
define noundef i64 @rename_all(ptr readonly %0, i64 %1, i64 %2, ptr readonly %3, i64 %4, i64 %5, ptr %6, i64 %7, i64 %8, ptr writeonly %9, i64 %10, i64 %11) nounwind {
  %13 = alloca i64, align 8
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %14 = icmp slt i64 %1, 1
  br i1 %14, label %59, label %15
15:
  %16 = getelementptr i32, ptr %6, i64 %8
  %17 = shl i64 %8, 3
  %18 = getelementptr i8, ptr %6, i64 %17
  %19 = icmp slt i64 %4, 1
  br label %46
20:
  %21 = icmp eq i64 %48, %1
  br i1 %21, label %59, label %46
22:
  %23 = phi i64 [ %57, %56 ], [ %44, %27 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  %24 = getelementptr i32, ptr %55, i64 %57
  %25 = trunc i64 %23 to i32
  store i32 %25, ptr %24, align 4
  %26 = icmp eq i64 %4, %58
  br i1 %26, label %20, label %56
27:
  %28 = phi i64 [ %44, %27 ], [ %57, %56 ]
  %29 = phi i64 [ %30, %27 ], [ 0, %56 ]
  %30 = add nuw nsw i64 %29, 1
  %31 = getelementptr i32, ptr %18, i64 %29
  %32 = load i32, ptr %31, align 4
  %33 = sext i32 %32 to i64
  %34 = icmp slt i64 %28, 0
  %35 = select i1 %34, i64 %4, i64 0
  %36 = add i64 %35, %28
  %37 = icmp slt i32 %32, 0
  %38 = select i1 %37, i64 %5, i64 0
  %39 = mul i64 %36, %5
  %40 = getelementptr i32, ptr %3, i64 %39
  %41 = getelementptr i32, ptr %40, i64 %38
  %42 = getelementptr i32, ptr %41, i64 %33
  %43 = load i32, ptr %42, align 4
  %44 = sext i32 %43 to i64
  %45 = icmp eq i64 %51, %30
  br i1 %45, label %22, label %27
46:
  %47 = phi i64 [ 0, %15 ], [ %48, %20 ]
  %48 = add nuw nsw i64 %47, 1
  %49 = mul i64 %47, %2
  %50 = getelementptr i32, ptr %0, i64 %49
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  store i64 0, ptr %13, align 8
  call fastcc void @6(ptr %13, ptr readonly %50, i64 %2, ptr %16, i64 %8, ptr %18, i64 %8)
  %51 = load i64, ptr %13, align 8
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br i1 %19, label %20, label %52
52:
  %53 = icmp slt i64 %51, 1
  %54 = mul i64 %47, %11
  %55 = getelementptr i32, ptr %9, i64 %54
  br label %56
56:
  %57 = phi i64 [ 0, %52 ], [ %58, %22 ]
  %58 = add nuw nsw i64 %57, 1
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  br i1 %53, label %22, label %27
59:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 0
}
define i64 @nearest(ptr readonly %0, i64 %1, ptr readonly %2, i64 %3, ptr readonly %4, i64 %5, ptr readonly %6, i64 %7, i64 %8, ptr readonly %9, i64 %10, ptr readonly %11, i64 %12, ptr readonly %13, i64 %14, ptr %15, i64 %16, ptr %17, i64 %18, ptr writeonly %19, i64 %20) nounwind {
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %22 = icmp sgt i64 %14, 0
  br i1 %22, label %23, label %242
23:
  %24 = icmp eq i64 %8, 0
  %25 = icmp ne i64 %8, -1
  %26 = icmp eq i64 %8, 1
  br label %27
27:
  %28 = phi i64 [ %111, %110 ], [ 0, %23 ]
  %29 = phi i64 [ %112, %110 ], [ 0, %23 ]
  %30 = phi i64 [ %62, %110 ], [ 0, %23 ]
  %31 = phi i64 [ %114, %110 ], [ 0, %23 ]
  %32 = phi i64 [ %113, %110 ], [ 0, %23 ]
  %33 = icmp slt i64 %31, %14
  br i1 %33, label %34, label %60
34:
  %35 = getelementptr i64, ptr %13, i64 %31
  %36 = load i64, ptr %35, align 8
  %37 = sub i64 %36, %30
  %38 = mul i64 %37, %8
  %39 = icmp slt i64 %38, 1
  br i1 %39, label %60, label %40
40:
  %41 = mul nsw i64 %30, %8
  br label %118
42:
  %43 = select i1 %135, i64 %16, i64 0
  %44 = getelementptr i32, ptr %15, i64 %134
  %45 = getelementptr i32, ptr %44, i64 %43
  %46 = load i32, ptr %45, align 4
  %47 = icmp eq i32 %46, 0
  br i1 %47, label %48, label %55
48:
  store i32 -1, ptr %45, align 4
  %49 = icmp slt i64 %119, 0
  %50 = select i1 %49, i64 %18, i64 0
  %51 = getelementptr i32, ptr %17, i64 %119
  %52 = getelementptr i32, ptr %51, i64 %50
  %53 = trunc i64 %134 to i32
  store i32 %53, ptr %52, align 4
  %54 = add nsw i64 %119, 1
  br label %55
55:
  %56 = phi i64 [ %119, %42 ], [ %54, %48 ], [ %119, %131 ]
  %57 = icmp samesign ugt i64 %120, 1
  br i1 %57, label %118, label %58
58:
  %59 = load i64, ptr %35, align 8
  br label %60
60:
  %61 = phi i64 [ %29, %27 ], [ %29, %34 ], [ %56, %58 ]
  %62 = phi i64 [ %30, %27 ], [ %36, %34 ], [ %59, %58 ]
  %63 = icmp slt i64 %28, %61
  br i1 %63, label %64, label %110
64:
  %65 = phi i64 [ %74, %107 ], [ %28, %60 ]
  %66 = phi i64 [ %108, %107 ], [ %61, %60 ]
  %67 = phi i64 [ %90, %107 ], [ %32, %60 ]
  %68 = icmp slt i64 %65, 0
  %69 = select i1 %68, i64 %18, i64 0
  %70 = getelementptr i32, ptr %17, i64 %65
  %71 = getelementptr i32, ptr %70, i64 %69
  %72 = load i32, ptr %71, align 4
  %73 = sext i32 %72 to i64
  %74 = add i64 %65, 1
  %75 = icmp slt i32 %72, 0
  %76 = select i1 %75, i64 %10, i64 0
  %77 = getelementptr i8, ptr %9, i64 %76
  %78 = getelementptr i8, ptr %77, i64 %73
  %79 = load i8, ptr %78, align 1
  %80 = and i8 %79, 24
  %81 = icmp eq i8 %80, 0
  br i1 %81, label %89, label %82
82:
  %83 = icmp slt i64 %67, 0
  %84 = select i1 %83, i64 %20, i64 0
  %85 = getelementptr i64, ptr %19, i64 %67
  %86 = getelementptr i64, ptr %85, i64 %84
  store i64 %73, ptr %86, align 8
  %87 = add nsw i64 %67, 1
  %88 = icmp eq i64 %87, %20
  br i1 %88, label %242, label %89
89:
  %90 = phi i64 [ %87, %82 ], [ %67, %64 ]
  br i1 %24, label %183, label %161
91:
  %92 = getelementptr i8, ptr %9, i64 %240
  %93 = load i8, ptr %92, align 1
  %94 = and i8 %93, 1
  %95 = icmp eq i8 %94, 0
  br i1 %95, label %104, label %96
96:
  %97 = getelementptr i32, ptr %15, i64 %240
  %98 = load i32, ptr %97, align 4
  %99 = icmp eq i32 %98, 0
  br i1 %99, label %100, label %104
100:
  store i32 %194, ptr %97, align 4
  %101 = getelementptr i32, ptr %17, i64 %196
  %102 = trunc i64 %240 to i32
  store i32 %102, ptr %101, align 4
  %103 = add nuw nsw i64 %196, 1
  br label %104
104:
  %105 = phi i64 [ %196, %96 ], [ %103, %100 ], [ %196, %91 ], [ %196, %239 ]
  %106 = icmp samesign ugt i64 %197, 1
  br i1 %106, label %195, label %107
107:
  %108 = phi i64 [ %66, %183 ], [ %105, %104 ]
  %109 = icmp eq i64 %74, %61
  br i1 %109, label %110, label %64
110:
  %111 = phi i64 [ %28, %60 ], [ %61, %107 ]
  %112 = phi i64 [ %61, %60 ], [ %108, %107 ]
  %113 = phi i64 [ %32, %60 ], [ %90, %107 ]
  %114 = add nuw nsw i64 %31, 1
  %115 = icmp slt i64 %114, %14
  %116 = icmp slt i64 %111, %112
  %117 = select i1 %115, i1 true, i1 %116
  br i1 %117, label %27, label %242
118:
  %119 = phi i64 [ %56, %55 ], [ %29, %40 ]
  %120 = phi i64 [ %122, %55 ], [ %38, %40 ]
  %121 = phi i64 [ %123, %55 ], [ %41, %40 ]
  %122 = add nsw i64 %120, -1
  %123 = add i64 %121, 1
  br i1 %24, label %131, label %124
124:
  %125 = icmp ne i64 %121, -9223372036854775808
  %126 = or i1 %25, %125
  br i1 %126, label %142, label %127
127:
  %128 = load i32, ptr %11, align 4
  %129 = sext i32 %128 to i64
  %130 = sub nsw i64 0, %129
  br label %131
131:
  %132 = phi i64 [ %130, %127 ], [ %158, %142 ], [ 0, %118 ]
  %133 = phi i64 [ 0, %127 ], [ %160, %142 ], [ 0, %118 ]
  %134 = add nsw i64 %133, %132
  %135 = icmp slt i64 %134, 0
  %136 = select i1 %135, i64 %10, i64 0
  %137 = getelementptr i8, ptr %9, i64 %134
  %138 = getelementptr i8, ptr %137, i64 %136
  %139 = load i8, ptr %138, align 1
  %140 = and i8 %139, 3
  %141 = icmp eq i8 %140, 3
  br i1 %141, label %42, label %55
142:
  %143 = sdiv i64 %121, %8
  %144 = srem i64 %121, %8
  %145 = xor i64 %144, %8
  %146 = icmp slt i64 %145, 0
  %147 = icmp ne i64 %144, 0
  %148 = and i1 %147, %146
  %149 = sext i1 %148 to i64
  %150 = add i64 %143, %149
  %151 = freeze i64 %150
  %152 = icmp slt i64 %151, 0
  %153 = select i1 %152, i64 %12, i64 0
  %154 = getelementptr i32, ptr %11, i64 %151
  %155 = getelementptr i32, ptr %154, i64 %153
  %156 = load i32, ptr %155, align 4
  %157 = sext i32 %156 to i64
  %158 = mul nsw i64 %8, %157
  %159 = select i1 %148, i64 %8, i64 0
  %160 = add i64 %159, %144
  br label %131
161:
  %162 = sdiv i64 %73, %8
  %163 = srem i64 %73, %8
  %164 = xor i64 %163, %8
  %165 = icmp slt i64 %164, 0
  %166 = icmp ne i64 %163, 0
  %167 = and i1 %166, %165
  %168 = sext i1 %167 to i64
  %169 = add nsw i64 %162, %168
  %170 = freeze i64 %169
  %171 = icmp slt i64 %170, 0
  %172 = select i1 %171, i64 %1, i64 0
  %173 = getelementptr i64, ptr %0, i64 %170
  %174 = getelementptr i64, ptr %173, i64 %172
  %175 = icmp sgt i64 %164, -1
  %176 = icmp eq i64 %163, 0
  %177 = or i1 %176, %175
  %178 = zext i1 %177 to i64
  %179 = add nsw i64 %162, %178
  %180 = freeze i64 %179
  %181 = icmp slt i64 %180, 0
  %182 = select i1 %181, i64 %1, i64 0
  br label %183
183:
  %184 = phi i64 [ %180, %161 ], [ 1, %89 ]
  %185 = phi ptr [ %174, %161 ], [ %0, %89 ]
  %186 = phi i64 [ %182, %161 ], [ 0, %89 ]
  %187 = load i64, ptr %185, align 8
  %188 = getelementptr i64, ptr %0, i64 %184
  %189 = getelementptr i64, ptr %188, i64 %186
  %190 = load i64, ptr %189, align 8
  %191 = sub i64 %190, %187
  %192 = icmp slt i64 %191, 1
  br i1 %192, label %107, label %193
193:
  %194 = add i32 %72, 1
  br label %195
195:
  %196 = phi i64 [ %66, %193 ], [ %105, %104 ]
  %197 = phi i64 [ %191, %193 ], [ %199, %104 ]
  %198 = phi i64 [ %187, %193 ], [ %200, %104 ]
  %199 = add nsw i64 %197, -1
  %200 = add i64 %198, 1
  br i1 %24, label %201, label %231
201:
  %202 = phi i64 [ %238, %231 ], [ 0, %195 ]
  tail call fastcc void @0(ptr null)
  tail call fastcc void @0(ptr null)
  %203 = icmp slt i64 %198, 0
  %204 = select i1 %203, i64 %3, i64 0
  %205 = getelementptr i32, ptr %2, i64 %198
  %206 = getelementptr i32, ptr %205, i64 %204
  %207 = load i32, ptr %206, align 4
  %208 = sext i32 %207 to i64
  %209 = icmp slt i32 %207, 0
  %210 = select i1 %26, i1 true, i1 %209
  br i1 %210, label %211, label %212
211:
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  br label %239
212:
  %213 = mul nsw i64 %8, %208
  %214 = select i1 %203, i64 %5, i64 0
  %215 = getelementptr i32, ptr %4, i64 %198
  %216 = getelementptr i32, ptr %215, i64 %214
  %217 = load i32, ptr %216, align 4
  tail call fastcc void @1(ptr null)
  %218 = sext i32 %217 to i64
  %219 = icmp slt i32 %217, 0
  %220 = select i1 %219, i64 %7, i64 0
  %221 = add i64 %220, %218
  %222 = icmp slt i64 %202, 0
  %223 = select i1 %222, i64 %8, i64 0
  %224 = mul i64 %221, %8
  %225 = getelementptr i32, ptr %6, i64 %224
  %226 = getelementptr i32, ptr %225, i64 %202
  %227 = getelementptr i32, ptr %226, i64 %223
  %228 = load i32, ptr %227, align 4
  tail call fastcc void @1(ptr null)
  %229 = sext i32 %228 to i64
  %230 = add nsw i64 %213, %229
  br label %239
231:
  %232 = srem i64 %73, %8
  %233 = xor i64 %232, %8
  %234 = icmp slt i64 %233, 0
  %235 = icmp ne i64 %232, 0
  %236 = and i1 %235, %234
  %237 = select i1 %236, i64 %8, i64 0
  %238 = add i64 %237, %232
  br label %201
239:
  %240 = phi i64 [ %208, %211 ], [ %230, %212 ]
  %241 = icmp sgt i64 %240, -1
  br i1 %241, label %91, label %104
242:
  %243 = phi i64 [ %20, %82 ], [ 0, %21 ], [ %113, %110 ]
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  tail call fastcc void @1(ptr null)
  ret i64 %243
}
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare void @llvm.memset.p0.i64(ptr writeonly, i8, i64, i1 immarg)
