; made from dfd93e77754ad96e67b479423187a76ff3af3f86c5e1bc502d278d9a98eadf62
; by Numba 0.68.1, llvmlite 0.50.0, Python 3.14; python tests/generate_kernels.py writes it again
define i64 @may_set_register(i64 %0, i64 %1) nounwind {
  %3 = and i64 %1, 1
  %4 = icmp eq i64 %3, 0
  %5 = ashr i64 %1, 7
  %6 = and i64 %5, -2
  %7 = select i1 %4, i64 %6, i64 %1
  %8 = add nsw i64 %7, 8
  br i1 %4, label %9, label %16
9:
  %10 = and i64 %1, 254
  %11 = icmp eq i64 %10, 6
  %12 = icmp slt i64 %6, 2097144
  %13 = and i1 %11, %12
  %14 = shl i64 %8, 3
  %15 = select i1 %13, i64 %14, i64 24
  br label %20
16:
  %17 = icmp sgt i64 %1, 2097143
  %18 = icmp eq i64 %8, 3
  %19 = select i1 %17, i1 true, i1 %18
  br i1 %19, label %20, label %28
20:
  %21 = phi i64 [ %15, %9 ], [ 24, %16 ]
  %22 = add i64 %0, 512
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, %21
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  br label %28
28:
  %29 = phi i64 [ %27, %20 ], [ 1, %16 ]
  ret i64 %29
}
define internal fastcc void @intern_sequence_0(ptr noalias nonnull writeonly %0, i64 %1, i64 %2) nounwind {
  %4 = alloca i64, align 8
  %5 = alloca i64, align 8
  %6 = add i64 %1, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = sub nsw i64 %8, %2
  %10 = shl i64 %9, 31
  %11 = and i64 %10, -8589934592
  %12 = or disjoint i64 %11, 4294967299
  %13 = add nsw i64 %1, 35914240
  %14 = xor i64 %11, -7046029258681320426
  %15 = zext i64 %14 to i128
  %16 = mul nuw i128 %15, 15485907386658061697
  %17 = lshr i128 %16, 64
  %18 = xor i128 %17, %16
  %19 = trunc i128 %18 to i64
  %20 = and i64 %19, 32752
  %21 = add nsw i64 %13, %20
  %22 = add i64 %21, 8
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = inttoptr i64 %21 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = and i64 %24, 4294967295
  %28 = icmp ne i64 %26, %12
  %29 = icmp ne i64 %27, 18
  %30 = or i1 %28, %29
  %31 = lshr i64 %24, 32
  %32 = icmp eq i64 %31, 0
  %33 = or i1 %32, %30
  br i1 %33, label %45, label %34
34:
  %35 = add i64 %1, 40
  %36 = inttoptr i64 %35 to ptr
  br label %68
37:
  %38 = add i64 %1, 40
  %39 = inttoptr i64 %38 to ptr
  %40 = load i64, ptr %39, align 8
  %41 = or i64 %40, 1
  store i64 %41, ptr %39, align 8
  br label %67
42:
  store i64 0, ptr %4, align 8
  call fastcc void @intern_1(ptr %4, i64 %1, i64 %8, i64 0)
  %43 = load i64, ptr %52, align 8
  %44 = icmp eq i64 %43, 0
  br i1 %44, label %63, label %67
45:
  %46 = or disjoint i64 %11, 4294967296
  %47 = icmp sgt i64 %46, 144115205255725055
  br i1 %47, label %37, label %48
48:
  %49 = ashr i64 %10, 33
  %50 = icmp slt i64 %49, 1
  %51 = add i64 %1, 40
  %52 = inttoptr i64 %51 to ptr
  br i1 %50, label %42, label %53
53:
  %54 = phi i64 [ %61, %53 ], [ %8, %48 ]
  %55 = phi i64 [ %56, %53 ], [ 1, %48 ]
  %56 = add nuw nsw i64 %55, 1
  %57 = inttoptr i64 %54 to ptr
  %58 = trunc i64 %55 to i32
  %59 = shl i32 %58, 1
  %60 = or disjoint i32 %59, 1
  store i32 %60, ptr %57, align 4
  %61 = add nsw i64 %54, 4
  store i64 %61, ptr %7, align 8
  %62 = icmp eq i64 %55, %49
  br i1 %62, label %42, label %53
63:
  %64 = load i64, ptr %4, align 8
  store i64 %12, ptr %25, align 8
  %65 = shl i64 %64, 32
  %66 = or disjoint i64 %65, 18
  store i64 %66, ptr %23, align 8
  br label %68
67:
  br label %73
68:
  %69 = phi ptr [ %52, %63 ], [ %36, %34 ]
  %70 = phi i64 [ %64, %63 ], [ %31, %34 ]
  %71 = load i64, ptr %69, align 8
  %72 = icmp eq i64 %71, 0
  br i1 %72, label %74, label %73
73:
  store i64 %2, ptr %7, align 8
  br label %76
74:
  store i64 0, ptr %5, align 8
  call fastcc void @intern_1(ptr %5, i64 %1, i64 %2, i64 %70)
  %75 = load i64, ptr %5, align 8
  br label %76
76:
  %77 = phi i64 [ 0, %73 ], [ %75, %74 ]
  store i64 %77, ptr %0, align 8
  ret void
}
define internal fastcc void @intern_1(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = alloca i64, align 8
  %7 = add i64 %1, 32
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %1, 48
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = sub nsw i64 %12, %2
  %14 = ashr i64 %13, 2
  store i64 %2, ptr %11, align 8
  %15 = shl i64 %14, 32
  %16 = or i64 %15, %3
  %17 = xor i64 %16, -7046029254386353131
  %18 = icmp slt i64 %14, 4
  br i1 %18, label %288, label %19
19:
  %20 = add i64 %2, 8
  br label %292
21:
  store i64 0, ptr %5, align 8
  store i64 0, ptr %6, align 8
  %22 = add i64 %1, 40
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %284
26:
  %27 = load i64, ptr %8, align 8
  %28 = and i64 %13, -4
  %29 = add nsw i64 %28, 7
  %30 = and i64 %29, -8
  %31 = add nsw i64 %30, 8
  %32 = add i64 %27, 416
  %33 = inttoptr i64 %32 to ptr
  %34 = load i64, ptr %33, align 8
  %35 = icmp eq i64 %34, 0
  br i1 %35, label %194, label %36
36:
  %37 = add i64 %27, 96
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = shl nuw nsw i64 %340, 7
  %41 = or disjoint i64 %40, 8
  %42 = add i64 %41, %39
  %43 = add i64 %27, 104
  %44 = inttoptr i64 %43 to ptr
  %45 = load i64, ptr %44, align 8
  %46 = inttoptr i64 %45 to ptr
  %47 = tail call i64 %46(i64 %42)
  %48 = add i64 %27, 120
  %49 = inttoptr i64 %48 to ptr
  %50 = load i64, ptr %49, align 8
  %51 = add i64 %50, %341
  %52 = inttoptr i64 %51 to ptr
  %53 = load atomic i64, ptr %52 acquire, align 8
  %54 = add i64 %27, 80
  %55 = inttoptr i64 %54 to ptr
  %56 = load i64, ptr %55, align 8
  %57 = add nsw i64 %53, -8
  %58 = shl i64 %348, %57
  %59 = add nsw i64 %58, %56
  %60 = shl nsw i64 -1, %57
  %61 = xor i64 %60, -1
  %62 = and i64 %336, %61
  %63 = shl nuw nsw i64 %62, 3
  %64 = add i64 %63, %59
  %65 = inttoptr i64 %64 to ptr
  %66 = load atomic i64, ptr %65 acquire, align 8
  %67 = icmp eq i64 %66, 0
  br i1 %67, label %68, label %227
68:
  %69 = load i64, ptr %8, align 8
  %70 = icmp slt i64 %14, 1
  br i1 %70, label %71, label %168
71:
  %72 = phi i64 [ %3, %68 ], [ %180, %168 ]
  %73 = add i64 %1, 360
  %74 = inttoptr i64 %73 to ptr
  %75 = load i64, ptr %74, align 8
  %76 = icmp eq i64 %3, 0
  %77 = select i1 %76, i64 0, i64 8
  %78 = and i64 %75, 8
  %79 = xor i64 %78, %77
  %80 = add nsw i64 %79, %75
  %81 = add nsw i64 %80, %31
  %82 = add i64 %1, 368
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = icmp sgt i64 %81, %84
  br i1 %85, label %94, label %86
86:
  %87 = add i64 %1, 376
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %69, 128
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = icmp eq i64 %89, %92
  br label %94
94:
  %95 = phi i1 [ %93, %86 ], [ false, %71 ]
  %96 = icmp sgt i64 %30, 1023
  br i1 %96, label %101, label %97
97:
  %98 = shl nsw i64 %72, 1
  %99 = icmp sgt i64 %98, %80
  %100 = select i1 %95, i1 %99, i1 false
  br i1 %100, label %101, label %130
101:
  %102 = add nsw i64 %30, 16
  %103 = add i64 %69, 512
  %104 = inttoptr i64 %103 to ptr
  %105 = load atomic i64, ptr %104 acquire, align 8
  %106 = add nsw i64 %105, %102
  %107 = add i64 %69, 88
  %108 = inttoptr i64 %107 to ptr
  %109 = load atomic i64, ptr %108 acquire, align 8
  %110 = shl i64 8, %109
  %111 = add nsw i64 %106, %110
  %112 = add i64 %69, 136
  %113 = inttoptr i64 %112 to ptr
  %114 = load i64, ptr %113, align 8
  %115 = icmp sgt i64 %111, %114
  br i1 %115, label %187, label %116
116:
  %117 = atomicrmw add ptr %104, i64 %102 acq_rel, align 8
  %118 = add nsw i64 %117, %102
  %119 = load atomic i64, ptr %108 acquire, align 8
  %120 = shl i64 8, %119
  %121 = add nsw i64 %118, %120
  %122 = load i64, ptr %113, align 8
  %123 = icmp sgt i64 %121, %122
  %124 = icmp eq i64 %117, 0
  %125 = or i1 %124, %123
  br i1 %125, label %187, label %126
126:
  %127 = and i64 %117, 8
  %128 = xor i64 %127, %77
  %129 = add nsw i64 %128, %117
  br label %182
130:
  br i1 %95, label %165, label %131
131:
  %132 = add i64 %69, 512
  %133 = inttoptr i64 %132 to ptr
  %134 = load atomic i64, ptr %133 acquire, align 8
  %135 = add nsw i64 %134, 4096
  %136 = add i64 %69, 88
  %137 = inttoptr i64 %136 to ptr
  %138 = load atomic i64, ptr %137 acquire, align 8
  %139 = shl i64 8, %138
  %140 = add nsw i64 %135, %139
  %141 = add i64 %69, 136
  %142 = inttoptr i64 %141 to ptr
  %143 = load i64, ptr %142, align 8
  %144 = icmp sgt i64 %140, %143
  br i1 %144, label %187, label %145
145:
  %146 = atomicrmw add ptr %133, i64 4096 acq_rel, align 8
  %147 = add nsw i64 %146, 4096
  %148 = load atomic i64, ptr %137 acquire, align 8
  %149 = shl i64 8, %148
  %150 = add nsw i64 %149, %147
  %151 = load i64, ptr %142, align 8
  %152 = icmp sgt i64 %150, %151
  %153 = icmp eq i64 %146, 0
  %154 = or i1 %153, %152
  br i1 %154, label %187, label %155
155:
  %156 = and i64 %146, 8
  %157 = xor i64 %156, %77
  %158 = add nsw i64 %157, %146
  store i64 %147, ptr %83, align 8
  %159 = add i64 %69, 128
  %160 = inttoptr i64 %159 to ptr
  %161 = load i64, ptr %160, align 8
  %162 = add i64 %1, 376
  %163 = inttoptr i64 %162 to ptr
  store i64 %161, ptr %163, align 8
  %164 = add nsw i64 %158, %31
  br label %165
165:
  %166 = phi i64 [ %164, %155 ], [ %81, %130 ]
  %167 = phi i64 [ %158, %155 ], [ %80, %130 ]
  store i64 %166, ptr %74, align 8
  br label %182
168:
  %169 = phi i64 [ %180, %168 ], [ %3, %68 ]
  %170 = phi i64 [ %171, %168 ], [ 0, %68 ]
  %171 = add nuw nsw i64 %170, 1
  %172 = shl i64 %170, 2
  %173 = add i64 %172, %2
  %174 = inttoptr i64 %173 to ptr
  %175 = load i32, ptr %174, align 4
  %176 = zext i32 %175 to i64
  %177 = and i64 %176, 3
  %178 = icmp eq i64 %177, 0
  %179 = select i1 %178, i64 %176, i64 0
  %180 = tail call i64 @llvm.smax.i64(i64 %179, i64 %169)
  %181 = icmp eq i64 %14, %171
  br i1 %181, label %71, label %168
182:
  %183 = phi i64 [ %129, %126 ], [ %167, %165 ]
  %184 = icmp eq i64 %183, 0
  br i1 %184, label %187, label %185
185:
  store i64 0, ptr %5, align 8
  call fastcc void @write_object_2(ptr %5, i64 %27, i64 %183, i64 %2, i64 %14, i64 %3, i64 %336)
  %186 = load i64, ptr %5, align 8
  br label %187
187:
  %188 = phi i64 [ %186, %185 ], [ 0, %182 ], [ 0, %116 ], [ %233, %282 ], [ 0, %131 ], [ 0, %145 ], [ 0, %101 ]
  %189 = add i64 %27, 112
  %190 = inttoptr i64 %189 to ptr
  %191 = load i64, ptr %190, align 8
  %192 = inttoptr i64 %191 to ptr
  %193 = tail call i64 %192(i64 %42)
  br label %215
194:
  %195 = add i64 %27, 512
  %196 = inttoptr i64 %195 to ptr
  %197 = load i64, ptr %196, align 8
  %198 = icmp eq i64 %3, 0
  %199 = select i1 %198, i64 0, i64 8
  %200 = and i64 %197, 8
  %201 = xor i64 %200, %199
  %202 = add nsw i64 %201, %197
  %203 = add nsw i64 %202, %31
  %204 = add i64 %27, 88
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = shl i64 8, %206
  %208 = add nsw i64 %203, %207
  %209 = add i64 %27, 136
  %210 = inttoptr i64 %209 to ptr
  %211 = load i64, ptr %210, align 8
  %212 = icmp sgt i64 %208, %211
  br i1 %212, label %218, label %213
213:
  store i64 0, ptr %6, align 8
  call fastcc void @write_object_2(ptr %6, i64 %27, i64 %202, i64 %2, i64 %14, i64 %3, i64 %336)
  %214 = load i64, ptr %6, align 8
  store atomic i64 %203, ptr %196 release, align 8
  br label %215
215:
  %216 = phi i64 [ %188, %187 ], [ %214, %213 ]
  %217 = icmp eq i64 %216, 0
  br i1 %217, label %218, label %284
218:
  %219 = add i64 %27, 144
  %220 = inttoptr i64 %219 to ptr
  store i64 1, ptr %220, align 8
  %221 = add i64 %27, 64
  %222 = inttoptr i64 %221 to ptr
  store i64 1, ptr %222, align 8
  %223 = add i64 %27, 72
  %224 = inttoptr i64 %223 to ptr
  %225 = load i64, ptr %224, align 8
  %226 = inttoptr i64 %225 to ptr
  store i64 1, ptr %226, align 8
  store i64 2, ptr %23, align 8
  br label %284
227:
  %228 = phi i64 [ %247, %241 ], [ %66, %36 ]
  %229 = phi i64 [ %243, %241 ], [ %62, %36 ]
  %230 = lshr i64 %228, 32
  %231 = icmp eq i64 %230, %336
  br i1 %231, label %232, label %241
232:
  %233 = and i64 %228, 4294967295
  %234 = shl nuw nsw i64 %233, 1
  %235 = add nsw i64 %234, %27
  %236 = inttoptr i64 %235 to ptr
  %237 = load i32, ptr %236, align 4
  %238 = lshr i32 %237, 1
  %239 = zext nneg i32 %238 to i64
  %240 = icmp eq i64 %14, %239
  br i1 %240, label %249, label %241
241:
  %242 = add nuw nsw i64 %229, 1
  %243 = and i64 %242, %61
  %244 = shl i64 %243, 3
  %245 = add i64 %244, %59
  %246 = inttoptr i64 %245 to ptr
  %247 = load atomic i64, ptr %246 acquire, align 8
  %248 = icmp eq i64 %247, 0
  br i1 %248, label %68, label %227
249:
  %250 = and i64 %228, 7
  %251 = icmp eq i64 %250, 4
  br i1 %251, label %252, label %257
252:
  %253 = add i64 %235, 4
  %254 = inttoptr i64 %253 to ptr
  %255 = load i32, ptr %254, align 4
  %256 = zext i32 %255 to i64
  br label %257
257:
  %258 = phi i64 [ %256, %252 ], [ 0, %249 ]
  %259 = icmp eq i64 %258, %3
  br i1 %259, label %260, label %241
260:
  %261 = add nsw i64 %235, 8
  br label %262
262:
  %263 = phi i64 [ 0, %260 ], [ %280, %279 ]
  %264 = shl nsw i64 %263, 2
  %265 = add nsw i64 %261, %264
  %266 = add nsw i64 %264, %2
  %267 = inttoptr i64 %265 to ptr
  %268 = load <8 x i32>, ptr %267, align 4
  %269 = inttoptr i64 %266 to ptr
  %270 = load <8 x i32>, ptr %269, align 4
  %271 = icmp ne <8 x i32> %268, %270
  %272 = bitcast <8 x i1> %271 to i8
  %273 = icmp eq i8 %272, 0
  br i1 %273, label %279, label %274
274:
  %275 = tail call i8 @llvm.cttz.i8(i8 %272, i1 true)
  %276 = zext nneg i8 %275 to i64
  %277 = or disjoint i64 %263, %276
  %278 = icmp slt i64 %277, %14
  br i1 %278, label %241, label %282
279:
  %280 = add nuw nsw i64 %263, 8
  %281 = icmp slt i64 %280, %14
  br i1 %281, label %262, label %282
282:
  %283 = icmp eq i64 %233, 0
  br i1 %283, label %68, label %187
284:
  %285 = phi i64 [ 0, %21 ], [ 0, %218 ], [ %216, %215 ]
  br label %286
286:
  %287 = phi i64 [ %366, %415 ], [ %285, %284 ]
  store i64 %287, ptr %0, align 8
  ret void
288:
  %289 = phi i64 [ %17, %4 ], [ %310, %292 ]
  %290 = phi i64 [ 0, %4 ], [ %293, %292 ]
  %291 = icmp slt i64 %290, %14
  br i1 %291, label %313, label %329
292:
  %293 = phi i64 [ 4, %19 ], [ %311, %292 ]
  %294 = phi i64 [ 0, %19 ], [ %293, %292 ]
  %295 = phi i64 [ %17, %19 ], [ %310, %292 ]
  %296 = shl i64 %294, 2
  %297 = add i64 %296, %2
  %298 = inttoptr i64 %297 to ptr
  %299 = load i64, ptr %298, align 4
  %300 = xor i64 %299, -6884282663029611473
  %301 = add i64 %20, %296
  %302 = inttoptr i64 %301 to ptr
  %303 = load i64, ptr %302, align 4
  %304 = xor i64 %303, %295
  %305 = zext i64 %300 to i128
  %306 = zext i64 %304 to i128
  %307 = mul nuw i128 %306, %305
  %308 = lshr i128 %307, 64
  %309 = xor i128 %308, %307
  %310 = trunc i128 %309 to i64
  %311 = add nuw nsw i64 %293, 4
  %312 = icmp sgt i64 %311, %14
  br i1 %312, label %288, label %292
313:
  %314 = phi i64 [ %327, %313 ], [ %290, %288 ]
  %315 = phi i64 [ %326, %313 ], [ %289, %288 ]
  %316 = shl i64 %314, 2
  %317 = add i64 %316, %2
  %318 = inttoptr i64 %317 to ptr
  %319 = load i32, ptr %318, align 4
  %320 = zext i32 %319 to i64
  %321 = xor i64 %315, %320
  %322 = zext i64 %321 to i128
  %323 = mul nuw i128 %322, 15485907386658061715
  %324 = lshr i128 %323, 64
  %325 = xor i128 %324, %323
  %326 = trunc i128 %325 to i64
  %327 = add nuw nsw i64 %314, 1
  %328 = icmp eq i64 %327, %14
  br i1 %328, label %329, label %313
329:
  %330 = phi i64 [ %289, %288 ], [ %326, %313 ]
  %331 = zext i64 %330 to i128
  %332 = mul nuw i128 %331, 15485907386658061715
  %333 = lshr i128 %332, 64
  %334 = xor i128 %333, %332
  %335 = trunc i128 %334 to i64
  %336 = and i64 %335, 4294967295
  %337 = add i64 %9, 120
  %338 = inttoptr i64 %337 to ptr
  %339 = load i64, ptr %338, align 8
  %340 = lshr i64 %336, 24
  %341 = shl nuw nsw i64 %340, 3
  %342 = add i64 %339, %341
  %343 = inttoptr i64 %342 to ptr
  %344 = load atomic i64, ptr %343 acquire, align 8
  %345 = add i64 %9, 80
  %346 = inttoptr i64 %345 to ptr
  %347 = load i64, ptr %346, align 8
  %348 = or disjoint i64 %341, 2048
  %349 = add nsw i64 %344, -8
  %350 = shl i64 %348, %349
  %351 = add nsw i64 %350, %347
  %352 = shl nsw i64 -1, %349
  %353 = xor i64 %352, -1
  %354 = and i64 %336, %353
  %355 = shl nuw nsw i64 %354, 3
  %356 = add i64 %351, %355
  %357 = inttoptr i64 %356 to ptr
  %358 = load atomic i64, ptr %357 acquire, align 8
  %359 = icmp eq i64 %358, 0
  br i1 %359, label %21, label %360
360:
  %361 = phi i64 [ %380, %374 ], [ %358, %329 ]
  %362 = phi i64 [ %376, %374 ], [ %354, %329 ]
  %363 = lshr i64 %361, 32
  %364 = icmp eq i64 %363, %336
  br i1 %364, label %365, label %374
365:
  %366 = and i64 %361, 4294967295
  %367 = shl nuw nsw i64 %366, 1
  %368 = add nsw i64 %367, %9
  %369 = inttoptr i64 %368 to ptr
  %370 = load i32, ptr %369, align 4
  %371 = lshr i32 %370, 1
  %372 = zext nneg i32 %371 to i64
  %373 = icmp eq i64 %14, %372
  br i1 %373, label %382, label %374
374:
  %375 = add nuw nsw i64 %362, 1
  %376 = and i64 %375, %353
  %377 = shl i64 %376, 3
  %378 = add i64 %351, %377
  %379 = inttoptr i64 %378 to ptr
  %380 = load atomic i64, ptr %379 acquire, align 8
  %381 = icmp eq i64 %380, 0
  br i1 %381, label %21, label %360
382:
  %383 = and i64 %361, 7
  %384 = icmp eq i64 %383, 4
  br i1 %384, label %385, label %390
385:
  %386 = add i64 %368, 4
  %387 = inttoptr i64 %386 to ptr
  %388 = load i32, ptr %387, align 4
  %389 = zext i32 %388 to i64
  br label %390
390:
  %391 = phi i64 [ %389, %385 ], [ 0, %382 ]
  %392 = icmp eq i64 %391, %3
  br i1 %392, label %393, label %374
393:
  %394 = add nsw i64 %368, 8
  br label %395
395:
  %396 = phi i64 [ 0, %393 ], [ %413, %412 ]
  %397 = shl nsw i64 %396, 2
  %398 = add nsw i64 %394, %397
  %399 = add nsw i64 %397, %2
  %400 = inttoptr i64 %398 to ptr
  %401 = load <8 x i32>, ptr %400, align 4
  %402 = inttoptr i64 %399 to ptr
  %403 = load <8 x i32>, ptr %402, align 4
  %404 = icmp ne <8 x i32> %401, %403
  %405 = bitcast <8 x i1> %404 to i8
  %406 = icmp eq i8 %405, 0
  br i1 %406, label %412, label %407
407:
  %408 = tail call i8 @llvm.cttz.i8(i8 %405, i1 true)
  %409 = zext nneg i8 %408 to i64
  %410 = or disjoint i64 %396, %409
  %411 = icmp slt i64 %410, %14
  br i1 %411, label %374, label %415
412:
  %413 = add nuw nsw i64 %396, 8
  %414 = icmp slt i64 %413, %14
  br i1 %414, label %395, label %415
415:
  %416 = icmp eq i64 %366, 0
  br i1 %416, label %21, label %286
}
define internal fastcc void @write_object_2(ptr noalias nonnull writeonly %0, i64 %1, i64 %2, i64 %3, i64 %4, i64 %5, i64 %6) nounwind {
  %8 = add nsw i64 %2, %1
  %9 = icmp eq i64 %5, 0
  br i1 %9, label %10, label %108
10:
  %11 = icmp slt i64 %4, 1
  br i1 %11, label %12, label %39
12:
  %13 = icmp eq i64 %4, 0
  br i1 %13, label %14, label %18
14:
  %15 = inttoptr i64 %8 to ptr
  store i32 1, ptr %15, align 4
  %16 = add i64 %8, 4
  %17 = inttoptr i64 %16 to ptr
  store i32 14, ptr %17, align 4
  br label %78
18:
  %19 = phi i64 [ 14, %12 ], [ %63, %39 ]
  %20 = inttoptr i64 %3 to ptr
  %21 = load i32, ptr %20, align 4
  %22 = icmp eq i32 %21, 3
  br i1 %22, label %23, label %34
23:
  %24 = shl nsw i64 %4, 2
  %25 = add i64 %3, -4
  %26 = add i64 %25, %24
  %27 = inttoptr i64 %26 to ptr
  %28 = load i32, ptr %27, align 4
  %29 = zext i32 %28 to i64
  %30 = shl nsw i64 %4, 1
  %31 = and i64 %30, 4294967294
  %32 = or disjoint i64 %31, 1
  %33 = icmp eq i64 %32, %29
  br label %34
34:
  %35 = phi i1 [ %33, %23 ], [ false, %18 ]
  %36 = icmp eq i64 %19, 1
  %37 = select i1 %35, i1 %36, i1 false
  %38 = zext i1 %37 to i64
  br label %65
39:
  %40 = phi i64 [ %63, %39 ], [ 14, %10 ]
  %41 = phi i64 [ %42, %39 ], [ 0, %10 ]
  %42 = add nuw nsw i64 %41, 1
  %43 = shl i64 %41, 2
  %44 = add i64 %43, %3
  %45 = inttoptr i64 %44 to ptr
  %46 = load i32, ptr %45, align 4
  %47 = zext i32 %46 to i64
  %48 = and i32 %46, 1
  %49 = icmp ne i32 %48, 0
  %50 = and i64 %47, 255
  %51 = icmp eq i64 %50, 10
  %52 = or i1 %49, %51
  %53 = and i32 %46, 2
  %54 = icmp eq i32 %53, 0
  %55 = and i64 %47, 4
  %56 = select i1 %54, i64 %55, i64 %50
  %57 = select i1 %52, i64 1, i64 %56
  %58 = icmp eq i64 %57, %40
  %59 = icmp eq i64 %57, 14
  %60 = or i1 %58, %59
  %61 = icmp eq i64 %40, 14
  %62 = select i1 %61, i64 %57, i64 255
  %63 = select i1 %60, i64 %40, i64 %62
  %64 = icmp eq i64 %4, %42
  br i1 %64, label %18, label %39
65:
  %66 = phi i64 [ %114, %108 ], [ %38, %34 ]
  %67 = phi i64 [ %5, %108 ], [ %19, %34 ]
  %68 = shl nsw i64 %4, 1
  %69 = or i64 %66, %68
  %70 = trunc i64 %69 to i32
  %71 = inttoptr i64 %8 to ptr
  store i32 %70, ptr %71, align 4
  %72 = trunc i64 %67 to i32
  %73 = add i64 %8, 4
  %74 = inttoptr i64 %73 to ptr
  store i32 %72, ptr %74, align 4
  %75 = icmp slt i64 %4, 1
  br i1 %75, label %78, label %76
76:
  %77 = add nsw i64 %8, 8
  br label %115
78:
  %79 = add nsw i64 %8, 256
  %80 = inttoptr i64 %79 to ptr
  tail call void @llvm.prefetch.p0(ptr %80, i32 0, i32 3, i32 1)
  %81 = ashr i64 %2, 1
  %82 = lshr i64 %6, 24
  %83 = add i64 %1, 120
  %84 = inttoptr i64 %83 to ptr
  %85 = load i64, ptr %84, align 8
  %86 = shl nuw nsw i64 %82, 3
  %87 = add i64 %85, %86
  %88 = inttoptr i64 %87 to ptr
  %89 = load i64, ptr %88, align 8
  %90 = add i64 %1, 96
  %91 = inttoptr i64 %90 to ptr
  %92 = load i64, ptr %91, align 8
  %93 = shl nuw nsw i64 %82, 7
  %94 = add nsw i64 %92, %93
  %95 = inttoptr i64 %94 to ptr
  %96 = load i64, ptr %95, align 8
  %97 = add nsw i64 %96, 1
  %98 = shl nsw i64 %97, 1
  %99 = add nsw i64 %89, -8
  %100 = shl nuw i64 1, %99
  %101 = icmp sgt i64 %98, %100
  br i1 %101, label %125, label %102
102:
  %103 = add i64 %1, 80
  %104 = inttoptr i64 %103 to ptr
  %105 = or disjoint i64 %86, 2048
  br label %214
106:
  %107 = phi i64 [ %81, %239 ], [ 0, %240 ], [ 0, %244 ]
  store i64 %107, ptr %0, align 8
  ret void
108:
  %109 = shl nsw i64 %5, 1
  %110 = add nsw i64 %109, %1
  %111 = inttoptr i64 %110 to ptr
  %112 = load i32, ptr %111, align 4
  %113 = and i32 %112, 1
  %114 = zext nneg i32 %113 to i64
  br label %65
115:
  %116 = phi i64 [ 0, %76 ], [ %117, %115 ]
  %117 = add nuw nsw i64 %116, 1
  %118 = shl i64 %116, 2
  %119 = add i64 %118, %3
  %120 = inttoptr i64 %119 to ptr
  %121 = load i32, ptr %120, align 4
  %122 = add i64 %77, %118
  %123 = inttoptr i64 %122 to ptr
  store i32 %121, ptr %123, align 4
  %124 = icmp eq i64 %117, %4
  br i1 %124, label %78, label %115
125:
  %126 = shl i64 16, %89
  %127 = add i64 %1, 136
  %128 = inttoptr i64 %127 to ptr
  %129 = load i64, ptr %128, align 8
  %130 = icmp sgt i64 %126, %129
  br i1 %130, label %240, label %131
131:
  %132 = add i64 %1, 80
  %133 = inttoptr i64 %132 to ptr
  %134 = load i64, ptr %133, align 8
  %135 = or disjoint i64 %86, 2048
  %136 = shl i64 %135, %99
  %137 = add nsw i64 %134, %136
  %138 = icmp eq i64 %99, 63
  %139 = select i1 %138, i64 0, i64 %100
  %140 = icmp sgt i64 %139, 0
  br i1 %140, label %141, label %154
141:
  %142 = add nsw i64 %89, -7
  %143 = shl i64 %135, %142
  %144 = shl nsw i64 -1, %142
  %145 = xor i64 %144, -1
  br label %179
146:
  %147 = load i64, ptr %133, align 8
  %148 = add nsw i64 %147, %143
  %149 = lshr i64 %185, 32
  br label %187
150:
  %151 = load i64, ptr %84, align 8
  %152 = add i64 %151, %86
  %153 = inttoptr i64 %152 to ptr
  br label %154
154:
  %155 = phi ptr [ %153, %150 ], [ %88, %131 ]
  %156 = atomicrmw add ptr %155, i64 1 acq_rel, align 8
  %157 = add nsw i64 %89, 1
  br label %197
158:
  %159 = add i64 %1, 88
  %160 = inttoptr i64 %159 to ptr
  store atomic i64 %212, ptr %160 release, align 8
  %161 = icmp sgt i64 %207, %89
  %162 = icmp sgt i64 %89, 12
  %163 = and i1 %162, %161
  br i1 %163, label %164, label %214
164:
  %165 = load i64, ptr %133, align 8
  %166 = shl i64 2048, %99
  %167 = add nsw i64 %165, %166
  %168 = add i64 %1, 152
  %169 = inttoptr i64 %168 to ptr
  %170 = load i64, ptr %169, align 8
  %171 = shl i64 8, %89
  %172 = add i64 %1, 160
  %173 = inttoptr i64 %172 to ptr
  %174 = load i64, ptr %173, align 8
  %175 = inttoptr i64 %170 to ptr
  %176 = tail call i64 %175(i64 %167, i64 %171, i64 %174)
  br label %214
177:
  %178 = icmp eq i64 %181, %139
  br i1 %178, label %150, label %179
179:
  %180 = phi i64 [ 0, %141 ], [ %181, %177 ]
  %181 = add nuw nsw i64 %180, 1
  %182 = shl i64 %180, 3
  %183 = add i64 %137, %182
  %184 = inttoptr i64 %183 to ptr
  %185 = load i64, ptr %184, align 8
  %186 = icmp eq i64 %185, 0
  br i1 %186, label %177, label %146
187:
  %188 = phi i64 [ %149, %146 ], [ %195, %187 ]
  %189 = and i64 %188, %145
  %190 = shl i64 %189, 3
  %191 = add i64 %148, %190
  %192 = inttoptr i64 %191 to ptr
  %193 = load i64, ptr %192, align 8
  %194 = icmp eq i64 %193, 0
  %195 = add nuw nsw i64 %189, 1
  br i1 %194, label %196, label %187
196:
  store atomic i64 %185, ptr %192 release, align 8
  br label %177
197:
  %198 = phi i64 [ %157, %154 ], [ %212, %197 ]
  %199 = phi i64 [ %157, %154 ], [ %207, %197 ]
  %200 = phi i64 [ 0, %154 ], [ %201, %197 ]
  %201 = add nuw nsw i64 %200, 1
  %202 = shl i64 %200, 3
  %203 = load i64, ptr %84, align 8
  %204 = add i64 %203, %202
  %205 = inttoptr i64 %204 to ptr
  %206 = load atomic i64, ptr %205 acquire, align 8
  %207 = tail call i64 @llvm.smin.i64(i64 %206, i64 %199)
  %208 = load i64, ptr %84, align 8
  %209 = add i64 %208, %202
  %210 = inttoptr i64 %209 to ptr
  %211 = load atomic i64, ptr %210 acquire, align 8
  %212 = tail call i64 @llvm.smax.i64(i64 %211, i64 %198)
  %213 = icmp eq i64 %201, 256
  br i1 %213, label %158, label %197
214:
  %215 = phi i64 [ %105, %102 ], [ %135, %158 ], [ %135, %164 ]
  %216 = phi ptr [ %104, %102 ], [ %133, %158 ], [ %133, %164 ]
  %217 = phi i64 [ %89, %102 ], [ %157, %158 ], [ %157, %164 ]
  %218 = load i64, ptr %91, align 8
  %219 = add nsw i64 %218, %93
  %220 = inttoptr i64 %219 to ptr
  store i64 %97, ptr %220, align 8
  %221 = load i64, ptr %216, align 8
  %222 = add nsw i64 %217, -8
  %223 = shl i64 %215, %222
  %224 = add nsw i64 %221, %223
  %225 = shl nuw i64 %6, 32
  %226 = or i64 %225, %81
  %227 = shl nsw i64 -1, %222
  %228 = xor i64 %227, -1
  %229 = lshr i64 %226, 32
  br label %230
230:
  %231 = phi i64 [ %229, %214 ], [ %238, %230 ]
  %232 = and i64 %231, %228
  %233 = shl i64 %232, 3
  %234 = add i64 %224, %233
  %235 = inttoptr i64 %234 to ptr
  %236 = load i64, ptr %235, align 8
  %237 = icmp eq i64 %236, 0
  %238 = add nuw nsw i64 %232, 1
  br i1 %237, label %239, label %230
239:
  store atomic i64 %226, ptr %235 release, align 8
  br label %106
240:
  %241 = icmp sgt i64 %4, -2
  br i1 %241, label %242, label %106
242:
  %243 = add nsw i64 %4, 2
  br label %244
244:
  %245 = phi i64 [ %247, %244 ], [ %243, %242 ]
  %246 = phi i64 [ %248, %244 ], [ 0, %242 ]
  %247 = add nsw i64 %245, -1
  %248 = add nuw nsw i64 %246, 1
  %249 = shl i64 %246, 2
  %250 = add i64 %249, %8
  %251 = inttoptr i64 %250 to ptr
  store i32 0, ptr %251, align 4
  %252 = icmp samesign ugt i64 %245, 1
  br i1 %252, label %244, label %106
}
declare void @llvm.prefetch.p0(ptr readonly, i32 immarg, i32 immarg, i32 immarg)
define i64 @get_register(i64 %0, i64 %1) nounwind {
  %3 = alloca i64, align 8
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = and i64 %1, 1
  %8 = icmp ne i64 %7, 0
  %9 = ashr i64 %1, 7
  %10 = and i64 %9, -2
  %11 = select i1 %8, i64 %1, i64 %10
  %12 = and i64 %1, 254
  %13 = icmp eq i64 %12, 6
  %14 = or i1 %8, %13
  %15 = icmp slt i64 %11, 2097144
  %16 = and i1 %14, %15
  %17 = shl i64 %11, 3
  %18 = add i64 %17, 64
  %19 = select i1 %16, i64 %18, i64 24
  %20 = add i64 %6, %19
  %21 = inttoptr i64 %20 to ptr
  %22 = load i64, ptr %21, align 8
  %23 = icmp slt i64 %22, 4294967296
  br i1 %23, label %101, label %24
24:
  %25 = lshr i64 %22, 32
  %26 = add i64 %0, 32
  %27 = inttoptr i64 %26 to ptr
  %28 = load i64, ptr %27, align 8
  %29 = shl nuw i64 %22, 1
  %30 = and i64 %29, 8589934590
  %31 = add nuw nsw i64 %30, 16
  %32 = add i64 %31, %28
  %33 = inttoptr i64 %32 to ptr
  %34 = load i32, ptr %33, align 4
  %35 = zext i32 %34 to i64
  %36 = shl nuw nsw i64 %35, 1
  %37 = add nsw i64 %36, %28
  %38 = inttoptr i64 %37 to ptr
  %39 = load i32, ptr %38, align 4
  %40 = lshr i32 %39, 1
  %41 = zext nneg i32 %40 to i64
  %42 = add nuw nsw i64 %25, %41
  %43 = icmp samesign ugt i64 %42, 16777216
  br i1 %43, label %44, label %49
44:
  %45 = add i64 %0, 40
  %46 = inttoptr i64 %45 to ptr
  %47 = load i64, ptr %46, align 8
  %48 = or i64 %47, 1
  store i64 %48, ptr %46, align 8
  br label %101
49:
  %50 = add i64 %0, 48
  %51 = inttoptr i64 %50 to ptr
  %52 = load i64, ptr %51, align 8
  %53 = add nsw i64 %37, 8
  %54 = add nuw nsw i64 %41, 7
  %55 = lshr i64 %54, 3
  %56 = icmp eq i64 %55, 0
  br i1 %56, label %57, label %62
57:
  %58 = shl nuw nsw i64 %41, 2
  %59 = add nsw i64 %52, %58
  store i64 %59, ptr %51, align 8
  %60 = and i64 %22, 4294967295
  %61 = load i64, ptr %27, align 8
  br label %74
62:
  %63 = phi i64 [ %65, %62 ], [ %55, %49 ]
  %64 = phi i64 [ %66, %62 ], [ 0, %49 ]
  %65 = add nsw i64 %63, -1
  %66 = add nuw nsw i64 %64, 8
  %67 = shl nsw i64 %64, 2
  %68 = add nsw i64 %53, %67
  %69 = add nsw i64 %67, %52
  %70 = inttoptr i64 %68 to ptr
  %71 = load <8 x i32>, ptr %70, align 4
  %72 = inttoptr i64 %69 to ptr
  store <8 x i32> %71, ptr %72, align 4
  %73 = icmp samesign ugt i64 %63, 1
  br i1 %73, label %62, label %57
74:
  %75 = phi i64 [ %88, %74 ], [ %61, %57 ]
  %76 = phi i64 [ %93, %74 ], [ %60, %57 ]
  %77 = phi i64 [ %78, %74 ], [ %25, %57 ]
  %78 = add nsw i64 %77, -1
  %79 = shl nuw nsw i64 %76, 1
  %80 = add i64 %75, 12
  %81 = add i64 %80, %79
  %82 = inttoptr i64 %81 to ptr
  %83 = load i32, ptr %82, align 4
  %84 = add nuw nsw i64 %78, %41
  %85 = shl i64 %84, 2
  %86 = add i64 %85, %52
  %87 = inttoptr i64 %86 to ptr
  store i32 %83, ptr %87, align 4
  %88 = load i64, ptr %27, align 8
  %89 = add nuw nsw i64 %79, 8
  %90 = add i64 %89, %88
  %91 = inttoptr i64 %90 to ptr
  %92 = load i32, ptr %91, align 4
  %93 = zext i32 %92 to i64
  %94 = icmp samesign ugt i64 %77, 1
  br i1 %94, label %74, label %95
95:
  %96 = shl nuw nsw i64 %42, 2
  %97 = add i64 %52, %96
  store i64 %97, ptr %51, align 8
  store i64 0, ptr %3, align 8
  call fastcc void @intern_sequence_0(ptr %3, i64 %0, i64 %52)
  %98 = load i64, ptr %3, align 8
  %99 = icmp eq i64 %98, 0
  br i1 %99, label %101, label %100
100:
  store i64 %98, ptr %21, align 8
  br label %101
101:
  %102 = phi i64 [ %22, %2 ], [ %98, %100 ], [ 0, %95 ], [ 0, %44 ]
  ret i64 %102
}
define i64 @measure_appended(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 512
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 1
  %7 = icmp ne i64 %6, 0
  %8 = ashr i64 %1, 7
  %9 = and i64 %8, -2
  %10 = select i1 %7, i64 %1, i64 %9
  %11 = and i64 %1, 254
  %12 = icmp eq i64 %11, 6
  %13 = or i1 %7, %12
  %14 = icmp slt i64 %10, 2097144
  %15 = and i1 %13, %14
  %16 = shl i64 %10, 3
  %17 = add i64 %16, 64
  %18 = select i1 %15, i64 %17, i64 24
  %19 = add i64 %5, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = icmp slt i64 %21, 4294967296
  br i1 %22, label %45, label %23
23:
  %24 = lshr i64 %21, 32
  %25 = add i64 %0, 32
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = shl nuw i64 %21, 1
  %29 = and i64 %28, 8589934590
  %30 = add nuw nsw i64 %29, 16
  %31 = add i64 %30, %27
  %32 = inttoptr i64 %31 to ptr
  %33 = load i32, ptr %32, align 4
  %34 = zext i32 %33 to i64
  %35 = shl nuw nsw i64 %34, 1
  %36 = add nsw i64 %35, %27
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = lshr i32 %38, 1
  %40 = zext nneg i32 %39 to i64
  %41 = add nuw nsw i64 %24, %40
  %42 = shl nuw nsw i64 %41, 1
  %43 = and i64 %42, 4294967294
  %44 = or disjoint i64 %43, 1
  br label %45
45:
  %46 = phi i64 [ %44, %23 ], [ 0, %2 ]
  ret i64 %46
}
define i64 @set_register(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %0, 40
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = icmp eq i64 %9, 0
  br i1 %10, label %11, label %16
11:
  %12 = add i64 %6, 8
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = icmp sgt i64 %14, 4194303
  br i1 %15, label %16, label %18
16:
  %17 = or i64 %9, 1
  store i64 %17, ptr %8, align 8
  br label %69
18:
  %19 = icmp eq i64 %14, 0
  %20 = and i64 %1, 1
  br i1 %19, label %21, label %25
21:
  %22 = ashr i64 %1, 7
  %23 = and i64 %22, -2
  %24 = and i64 %1, 254
  br label %49
25:
  %26 = icmp ne i64 %20, 0
  %27 = ashr i64 %1, 7
  %28 = and i64 %27, -2
  %29 = select i1 %26, i64 %1, i64 %28
  %30 = add nsw i64 %29, 8
  %31 = and i64 %1, 254
  %32 = icmp eq i64 %31, 6
  %33 = or i1 %26, %32
  %34 = icmp slt i64 %29, 2097144
  %35 = select i1 %33, i1 %34, i1 false
  %36 = select i1 %35, i64 %30, i64 3
  %37 = shl i64 %14, 3
  %38 = add i64 %6, 16777216
  %39 = add i64 %38, %37
  %40 = inttoptr i64 %39 to ptr
  store i64 %36, ptr %40, align 8
  %41 = shl i64 %36, 3
  %42 = add i64 %6, %41
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = add i64 %6, 16777224
  %46 = add i64 %45, %37
  %47 = inttoptr i64 %46 to ptr
  store i64 %44, ptr %47, align 8
  %48 = add nsw i64 %14, 2
  store i64 %48, ptr %13, align 8
  br label %49
49:
  %50 = phi i64 [ %24, %21 ], [ %31, %25 ]
  %51 = phi i64 [ %23, %21 ], [ %28, %25 ]
  %52 = icmp ne i64 %20, 0
  %53 = select i1 %52, i64 %1, i64 %51
  %54 = icmp eq i64 %50, 6
  %55 = or i1 %52, %54
  %56 = icmp slt i64 %53, 2097144
  %57 = select i1 %55, i1 %56, i1 false
  %58 = shl i64 %53, 3
  %59 = add i64 %58, 64
  %60 = select i1 %57, i64 %59, i64 24
  %61 = add i64 %60, %6
  %62 = inttoptr i64 %61 to ptr
  store i64 %2, ptr %62, align 8
  %63 = add nsw i64 %53, 8
  %64 = select i1 %57, i64 %63, i64 3
  %65 = add i64 %6, 32
  %66 = inttoptr i64 %65 to ptr
  %67 = load i64, ptr %66, align 8
  %68 = tail call i64 @llvm.smax.i64(i64 %67, i64 %64)
  store i64 %68, ptr %66, align 8
  br label %69
69:
  %70 = phi i64 [ 0, %16 ], [ 258, %49 ]
  ret i64 %70
}
define i64 @get_appendable(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 512
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = and i64 %1, 1
  %7 = icmp ne i64 %6, 0
  %8 = ashr i64 %1, 7
  %9 = and i64 %8, -2
  %10 = select i1 %7, i64 %1, i64 %9
  %11 = and i64 %1, 254
  %12 = icmp eq i64 %11, 6
  %13 = or i1 %7, %12
  %14 = icmp slt i64 %10, 2097144
  %15 = and i1 %13, %14
  %16 = shl i64 %10, 3
  %17 = add i64 %16, 64
  %18 = select i1 %15, i64 %17, i64 24
  %19 = add i64 %5, %18
  %20 = inttoptr i64 %19 to ptr
  %21 = load i64, ptr %20, align 8
  %22 = icmp sgt i64 %21, 4294967295
  br i1 %22, label %41, label %23
23:
  %24 = and i64 %21, 7
  %25 = icmp eq i64 %24, 4
  br i1 %25, label %26, label %36
26:
  %27 = add i64 %0, 32
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = shl nsw i64 %21, 1
  %31 = add nsw i64 %29, %30
  %32 = inttoptr i64 %31 to ptr
  %33 = load i32, ptr %32, align 4
  %34 = and i32 %33, 1
  %35 = icmp eq i32 %34, 0
  br i1 %35, label %36, label %41
36:
  %37 = add i64 %0, 40
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = or i64 %39, 1
  store i64 %40, ptr %38, align 8
  br label %41
41:
  %42 = phi i64 [ 0, %36 ], [ %21, %26 ], [ %21, %2 ]
  ret i64 %42
}
define i64 @append_to_register(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = alloca i64, align 8
  %6 = add i64 %0, 48
  %7 = inttoptr i64 %6 to ptr
  %8 = load i64, ptr %7, align 8
  %9 = trunc i64 %2 to i32
  %10 = inttoptr i64 %8 to ptr
  store i32 %9, ptr %10, align 4
  %11 = add nsw i64 %8, 4
  %12 = trunc i64 %3 to i32
  %13 = inttoptr i64 %11 to ptr
  store i32 %12, ptr %13, align 4
  %14 = add nsw i64 %8, 8
  store i64 %14, ptr %7, align 8
  %15 = icmp ult i64 %2, 4294967296
  br i1 %15, label %26, label %16
16:
  %17 = add i64 %0, 32
  %18 = inttoptr i64 %17 to ptr
  %19 = load i64, ptr %18, align 8
  %20 = shl i64 %2, 1
  %21 = and i64 %20, 8589934590
  %22 = add nuw nsw i64 %21, 16
  %23 = add i64 %22, %19
  %24 = inttoptr i64 %23 to ptr
  %25 = load i32, ptr %24, align 4
  br label %26
26:
  %27 = phi i32 [ %25, %16 ], [ %9, %4 ]
  %28 = inttoptr i64 %14 to ptr
  store i32 %27, ptr %28, align 4
  %29 = add nsw i64 %8, 12
  store i64 %29, ptr %7, align 8
  store i64 0, ptr %5, align 8
  call fastcc void @intern_sequence_0(ptr %5, i64 %0, i64 %8)
  %30 = load i64, ptr %5, align 8
  %31 = and i64 %2, -4294967296
  %32 = add nsw i64 %31, 4294967296
  %33 = add nsw i64 %32, %30
  %34 = add i64 %0, 512
  %35 = inttoptr i64 %34 to ptr
  %36 = load i64, ptr %35, align 8
  %37 = add i64 %0, 40
  %38 = inttoptr i64 %37 to ptr
  %39 = load i64, ptr %38, align 8
  %40 = icmp eq i64 %39, 0
  br i1 %40, label %41, label %46
41:
  %42 = add i64 %36, 8
  %43 = inttoptr i64 %42 to ptr
  %44 = load i64, ptr %43, align 8
  %45 = icmp sgt i64 %44, 4194303
  br i1 %45, label %46, label %48
46:
  %47 = or i64 %39, 1
  store i64 %47, ptr %38, align 8
  br label %99
48:
  %49 = icmp eq i64 %44, 0
  %50 = and i64 %1, 1
  br i1 %49, label %51, label %55
51:
  %52 = ashr i64 %1, 7
  %53 = and i64 %52, -2
  %54 = and i64 %1, 254
  br label %79
55:
  %56 = icmp ne i64 %50, 0
  %57 = ashr i64 %1, 7
  %58 = and i64 %57, -2
  %59 = select i1 %56, i64 %1, i64 %58
  %60 = add nsw i64 %59, 8
  %61 = and i64 %1, 254
  %62 = icmp eq i64 %61, 6
  %63 = or i1 %56, %62
  %64 = icmp slt i64 %59, 2097144
  %65 = select i1 %63, i1 %64, i1 false
  %66 = select i1 %65, i64 %60, i64 3
  %67 = shl i64 %44, 3
  %68 = add i64 %36, 16777216
  %69 = add i64 %68, %67
  %70 = inttoptr i64 %69 to ptr
  store i64 %66, ptr %70, align 8
  %71 = shl i64 %66, 3
  %72 = add i64 %36, %71
  %73 = inttoptr i64 %72 to ptr
  %74 = load i64, ptr %73, align 8
  %75 = add i64 %36, 16777224
  %76 = add i64 %75, %67
  %77 = inttoptr i64 %76 to ptr
  store i64 %74, ptr %77, align 8
  %78 = add nsw i64 %44, 2
  store i64 %78, ptr %43, align 8
  br label %79
79:
  %80 = phi i64 [ %54, %51 ], [ %61, %55 ]
  %81 = phi i64 [ %53, %51 ], [ %58, %55 ]
  %82 = icmp ne i64 %50, 0
  %83 = select i1 %82, i64 %1, i64 %81
  %84 = icmp eq i64 %80, 6
  %85 = or i1 %82, %84
  %86 = icmp slt i64 %83, 2097144
  %87 = select i1 %85, i1 %86, i1 false
  %88 = shl i64 %83, 3
  %89 = add i64 %88, 64
  %90 = select i1 %87, i64 %89, i64 24
  %91 = add i64 %90, %36
  %92 = inttoptr i64 %91 to ptr
  store i64 %33, ptr %92, align 8
  %93 = add nsw i64 %83, 8
  %94 = select i1 %87, i64 %93, i64 3
  %95 = add i64 %36, 32
  %96 = inttoptr i64 %95 to ptr
  %97 = load i64, ptr %96, align 8
  %98 = tail call i64 @llvm.smax.i64(i64 %97, i64 %94)
  store i64 %98, ptr %96, align 8
  br label %99
99:
  %100 = phi i64 [ 0, %46 ], [ 258, %79 ]
  ret i64 %100
}
define i64 @open_savepoint(i64 %0) nounwind {
  %2 = add i64 %0, 512
  %3 = inttoptr i64 %2 to ptr
  %4 = load i64, ptr %3, align 8
  %5 = add i64 %4, 8
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = shl i64 %7, 3
  %9 = add i64 %8, %4
  %10 = add i64 %9, 16777216
  %11 = inttoptr i64 %10 to ptr
  store i64 0, ptr %11, align 8
  %12 = inttoptr i64 %4 to ptr
  %13 = load i64, ptr %12, align 8
  %14 = add i64 %9, 16777224
  %15 = inttoptr i64 %14 to ptr
  store i64 %13, ptr %15, align 8
  %16 = add nsw i64 %7, 2
  store i64 %16, ptr %6, align 8
  ret i64 %7
}
define noundef i64 @close_savepoint(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = add i64 %0, 512
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = add i64 %6, 8
  %8 = inttoptr i64 %7 to ptr
  %9 = load i64, ptr %8, align 8
  %10 = add i64 %0, 40
  %11 = inttoptr i64 %10 to ptr
  %12 = load i64, ptr %11, align 8
  %13 = icmp ne i64 %12, 0
  %14 = and i64 %12, 4
  %15 = icmp eq i64 %14, 0
  %16 = and i1 %13, %15
  %17 = icmp eq i64 %1, 0
  %18 = icmp ne i64 %2, 0
  %19 = select i1 %17, i1 %18, i1 false
  br i1 %19, label %20, label %28
20:
  %21 = add i64 %0, 224
  %22 = inttoptr i64 %21 to ptr
  %23 = load i64, ptr %22, align 8
  %24 = add i64 %0, 208
  %25 = inttoptr i64 %24 to ptr
  %26 = load i64, ptr %25, align 8
  %27 = icmp sgt i64 %23, %26
  br label %28
28:
  %29 = phi i1 [ %27, %20 ], [ false, %3 ]
  %30 = or i1 %16, %29
  br i1 %30, label %31, label %34
31:
  %32 = sub i64 %1, %9
  %33 = icmp sgt i64 %32, 0
  br i1 %33, label %38, label %39
34:
  %35 = add nsw i64 %1, 2
  %36 = icmp eq i64 %9, %35
  %37 = select i1 %17, i1 true, i1 %36
  br i1 %37, label %38, label %65
38:
  store i64 %1, ptr %8, align 8
  br label %65
39:
  %40 = and i64 %32, -9223372036854775807
  %41 = icmp eq i64 %40, -9223372036854775807
  %42 = sub i64 0, %32
  %43 = lshr i64 %42, 1
  %44 = zext i1 %41 to i64
  %45 = add nuw nsw i64 %43, %44
  %46 = icmp eq i64 %45, 0
  br i1 %46, label %38, label %47
47:
  %48 = add nsw i64 %9, 2097150
  br label %49
49:
  %50 = phi i64 [ %52, %49 ], [ %45, %47 ]
  %51 = phi i64 [ %53, %49 ], [ %48, %47 ]
  %52 = add nsw i64 %50, -1
  %53 = add i64 %51, -2
  %54 = shl i64 %51, 3
  %55 = add i64 %54, %6
  %56 = inttoptr i64 %55 to ptr
  %57 = load i64, ptr %56, align 8
  %58 = add i64 %54, %7
  %59 = inttoptr i64 %58 to ptr
  %60 = load i64, ptr %59, align 8
  %61 = shl i64 %57, 3
  %62 = add i64 %61, %6
  %63 = inttoptr i64 %62 to ptr
  store i64 %60, ptr %63, align 8
  %64 = icmp samesign ugt i64 %50, 1
  br i1 %64, label %49, label %38
65:
  ret i64 0
}
define i64 @draw_position(i64 %0, i64 %1) nounwind {
  %3 = icmp sgt i64 %1, 0
  %4 = add i64 %0, 40
  %5 = inttoptr i64 %4 to ptr
  %6 = load i64, ptr %5, align 8
  %7 = icmp eq i64 %6, 0
  %8 = select i1 %3, i1 %7, i1 false
  br i1 %8, label %11, label %9
9:
  %10 = or i64 %6, 1
  store i64 %10, ptr %5, align 8
  br label %32
11:
  %12 = add i64 %0, 512
  %13 = inttoptr i64 %12 to ptr
  %14 = load i64, ptr %13, align 8
  %15 = inttoptr i64 %14 to ptr
  %16 = load i64, ptr %15, align 8
  %17 = add nsw i64 %16, -7046029254386353131
  store i64 %17, ptr %15, align 8
  %18 = lshr i64 %17, 32
  %19 = xor i64 %18, %17
  %20 = mul i64 %19, -2960836687051489901
  %21 = lshr i64 %20, 32
  %22 = xor i64 %21, %20
  %23 = mul i64 %22, -2960836687051489901
  %24 = lshr i64 %23, 43
  %25 = lshr i64 %23, 11
  %26 = xor i64 %24, %25
  %27 = uitofp nneg i64 %26 to double
  %28 = fmul double %27, 0x3CA0000000000000
  %29 = uitofp nneg i64 %1 to double
  %30 = fmul double %28, %29
  %31 = fptosi double %30 to i64
  br label %32
32:
  %33 = phi i64 [ 0, %9 ], [ %31, %11 ]
  ret i64 %33
}
define i64 @begin_shuffle(i64 %0, i64 %1) nounwind {
  %3 = add i64 %0, 48
  %4 = inttoptr i64 %3 to ptr
  %5 = load i64, ptr %4, align 8
  %6 = icmp slt i64 %1, 1
  br i1 %6, label %15, label %7
7:
  %8 = phi i64 [ %9, %7 ], [ 0, %2 ]
  %9 = add nuw nsw i64 %8, 1
  %10 = trunc i64 %8 to i32
  %11 = shl i64 %8, 2
  %12 = add i64 %11, %5
  %13 = inttoptr i64 %12 to ptr
  store i32 %10, ptr %13, align 4
  %14 = icmp eq i64 %1, %9
  br i1 %14, label %15, label %7
15:
  %16 = shl nsw i64 %1, 2
  %17 = add nsw i64 %5, %16
  store i64 %17, ptr %4, align 8
  ret i64 %5
}
define i64 @continue_shuffle(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 0
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  %9 = select i1 %4, i1 %8, i1 false
  br i1 %9, label %12, label %10
10:
  %11 = or i64 %7, 1
  store i64 %11, ptr %6, align 8
  br label %34
12:
  %13 = add i64 %0, 512
  %14 = inttoptr i64 %13 to ptr
  %15 = load i64, ptr %14, align 8
  %16 = inttoptr i64 %15 to ptr
  %17 = load i64, ptr %16, align 8
  %18 = add nsw i64 %17, -7046029254386353131
  store i64 %18, ptr %16, align 8
  %19 = lshr i64 %18, 32
  %20 = xor i64 %19, %18
  %21 = mul i64 %20, -2960836687051489901
  %22 = lshr i64 %21, 32
  %23 = xor i64 %22, %21
  %24 = mul i64 %23, -2960836687051489901
  %25 = lshr i64 %24, 43
  %26 = lshr i64 %24, 11
  %27 = xor i64 %25, %26
  %28 = uitofp nneg i64 %27 to double
  %29 = fmul double %28, 0x3CA0000000000000
  %30 = uitofp nneg i64 %2 to double
  %31 = fmul double %29, %30
  %32 = fptosi double %31 to i64
  %33 = shl i64 %32, 2
  br label %34
34:
  %35 = phi i64 [ 0, %10 ], [ %33, %12 ]
  %36 = add i64 %35, %1
  %37 = inttoptr i64 %36 to ptr
  %38 = load i32, ptr %37, align 4
  %39 = zext i32 %38 to i64
  %40 = shl i64 %2, 2
  %41 = add i64 %1, -4
  %42 = add i64 %41, %40
  %43 = inttoptr i64 %42 to ptr
  %44 = load i32, ptr %43, align 4
  store i32 %44, ptr %37, align 4
  ret i64 %39
}
define i64 @count_interval(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = and i64 %1, 1
  %5 = icmp ne i64 %4, 0
  %6 = and i64 %1, 255
  %7 = icmp eq i64 %6, 10
  %8 = or i1 %5, %7
  br i1 %8, label %9, label %15
9:
  %10 = and i64 %2, 1
  %11 = icmp ne i64 %10, 0
  %12 = and i64 %2, 255
  %13 = icmp eq i64 %12, 10
  %14 = or i1 %11, %13
  br i1 %14, label %43, label %15
15:
  %16 = add i64 %0, 40
  %17 = inttoptr i64 %16 to ptr
  %18 = load i64, ptr %17, align 8
  %19 = or i64 %18, 1
  store i64 %19, ptr %17, align 8
  br label %74
20:
  %21 = shl i64 %2, 32
  %22 = ashr i64 %21, 33
  br label %44
23:
  %24 = ashr i64 %2, 32
  %25 = icmp eq i64 %24, 0
  br i1 %25, label %26, label %44
26:
  %27 = add i64 %0, 32
  %28 = inttoptr i64 %27 to ptr
  %29 = load i64, ptr %28, align 8
  %30 = add i64 %29, 200
  %31 = inttoptr i64 %30 to ptr
  %32 = load i64, ptr %31, align 8
  %33 = lshr i64 %2, 8
  %34 = xor i64 %33, -1
  %35 = shl nsw i64 %34, 3
  %36 = add i64 %32, %35
  %37 = inttoptr i64 %36 to ptr
  %38 = load i64, ptr %37, align 8
  %39 = add nsw i64 %38, 40
  %40 = inttoptr i64 %39 to ptr
  %41 = load i32, ptr %40, align 4
  %42 = sext i32 %41 to i64
  br label %44
43:
  br i1 %11, label %20, label %23
44:
  %45 = phi i64 [ %22, %20 ], [ %42, %26 ], [ %24, %23 ]
  br i1 %5, label %46, label %49
46:
  %47 = shl i64 %1, 32
  %48 = ashr i64 %47, 33
  br label %69
49:
  %50 = ashr i64 %1, 32
  %51 = icmp eq i64 %50, 0
  br i1 %51, label %52, label %69
52:
  %53 = add i64 %0, 32
  %54 = inttoptr i64 %53 to ptr
  %55 = load i64, ptr %54, align 8
  %56 = add i64 %55, 200
  %57 = inttoptr i64 %56 to ptr
  %58 = load i64, ptr %57, align 8
  %59 = lshr i64 %1, 8
  %60 = xor i64 %59, -1
  %61 = shl nsw i64 %60, 3
  %62 = add i64 %58, %61
  %63 = inttoptr i64 %62 to ptr
  %64 = load i64, ptr %63, align 8
  %65 = add nsw i64 %64, 40
  %66 = inttoptr i64 %65 to ptr
  %67 = load i32, ptr %66, align 4
  %68 = sext i32 %67 to i64
  br label %69
69:
  %70 = phi i64 [ %48, %46 ], [ %68, %52 ], [ %50, %49 ]
  %71 = sub nsw i64 %45, %70
  %72 = tail call i64 @llvm.smax.i64(i64 %71, i64 -1)
  %73 = add nsw i64 %72, 1
  br label %74
74:
  %75 = phi i64 [ %73, %69 ], [ 0, %15 ]
  ret i64 %75
}
define i64 @draw_number(i64 %0, i64 %1, i64 %2) nounwind {
  %4 = icmp sgt i64 %2, 0
  %5 = add i64 %0, 40
  %6 = inttoptr i64 %5 to ptr
  %7 = load i64, ptr %6, align 8
  %8 = icmp eq i64 %7, 0
  %9 = select i1 %4, i1 %8, i1 false
  br i1 %9, label %38, label %10
10:
  %11 = or i64 %7, 1
  store i64 %11, ptr %6, align 8
  br label %179
12:
  %13 = and i64 %1, 1
  %14 = icmp eq i64 %13, 0
  br i1 %14, label %18, label %15
15:
  %16 = shl i64 %1, 32
  %17 = ashr i64 %16, 33
  br label %61
18:
  %19 = ashr i64 %1, 32
  %20 = icmp eq i64 %19, 0
  br i1 %20, label %21, label %61
21:
  %22 = add i64 %0, 32
  %23 = inttoptr i64 %22 to ptr
  %24 = load i64, ptr %23, align 8
  %25 = add i64 %24, 200
  %26 = inttoptr i64 %25 to ptr
  %27 = load i64, ptr %26, align 8
  %28 = lshr i64 %1, 8
  %29 = xor i64 %28, -1
  %30 = shl nsw i64 %29, 3
  %31 = add i64 %27, %30
  %32 = inttoptr i64 %31 to ptr
  %33 = load i64, ptr %32, align 8
  %34 = add nsw i64 %33, 40
  %35 = inttoptr i64 %34 to ptr
  %36 = load i32, ptr %35, align 4
  %37 = sext i32 %36 to i64
  br label %61
38:
  %39 = add i64 %0, 512
  %40 = inttoptr i64 %39 to ptr
  %41 = load i64, ptr %40, align 8
  %42 = inttoptr i64 %41 to ptr
  %43 = load i64, ptr %42, align 8
  %44 = add nsw i64 %43, -7046029254386353131
  store i64 %44, ptr %42, align 8
  %45 = lshr i64 %44, 32
  %46 = xor i64 %45, %44
  %47 = mul i64 %46, -2960836687051489901
  %48 = lshr i64 %47, 32
  %49 = xor i64 %48, %47
  %50 = mul i64 %49, -2960836687051489901
  %51 = lshr i64 %50, 43
  %52 = lshr i64 %50, 11
  %53 = xor i64 %51, %52
  %54 = uitofp nneg i64 %53 to double
  %55 = fmul double %54, 0x3CA0000000000000
  %56 = uitofp nneg i64 %2 to double
  %57 = fmul double %55, %56
  %58 = fptosi double %57 to i64
  %59 = load i64, ptr %6, align 8
  %60 = icmp eq i64 %59, 0
  br i1 %60, label %12, label %179
61:
  %62 = phi i64 [ %17, %15 ], [ %37, %21 ], [ %19, %18 ]
  %63 = add nsw i64 %62, %58
  %64 = add i64 %63, 1073741824
  %65 = icmp ult i64 %64, 2147483648
  br i1 %65, label %66, label %70
66:
  %67 = shl nsw i64 %63, 1
  %68 = and i64 %67, 4294967294
  %69 = or disjoint i64 %68, 1
  br label %179
70:
  %71 = add i64 %0, 48
  %72 = inttoptr i64 %71 to ptr
  %73 = load i64, ptr %72, align 8
  %74 = trunc i64 %63 to i32
  %75 = inttoptr i64 %73 to ptr
  store i32 %74, ptr %75, align 4
  store i64 %73, ptr %72, align 8
  %76 = load i64, ptr %6, align 8
  %77 = icmp eq i64 %76, 0
  br i1 %77, label %78, label %179
78:
  %79 = add i64 %0, 32
  %80 = inttoptr i64 %79 to ptr
  %81 = load i64, ptr %80, align 8
  %82 = add i64 %81, 200
  %83 = inttoptr i64 %82 to ptr
  %84 = load i64, ptr %83, align 8
  %85 = load i32, ptr %75, align 4
  %86 = zext i32 %85 to i64
  %87 = xor i64 %86, -7046029258681320427
  %88 = zext i64 %87 to i128
  %89 = mul nuw i128 %88, 15485907386658061715
  %90 = lshr i128 %89, 64
  %91 = and i128 %89, 18446744073709551615
  %92 = xor i128 %90, %91
  %93 = mul nuw i128 %92, 15485907386658061715
  %94 = lshr i128 %93, 64
  %95 = xor i128 %94, %93
  %96 = trunc i128 %95 to i64
  %97 = and i64 %96, 4294967295
  %98 = lshr i64 %96, 13
  %99 = and i64 %98, 524280
  %100 = add i64 %84, 64
  %101 = add i64 %100, %99
  %102 = add i64 %84, 32
  %103 = inttoptr i64 %102 to ptr
  %104 = add i64 %84, 8
  %105 = inttoptr i64 %104 to ptr
  %106 = inttoptr i64 %84 to ptr
  %107 = add i64 %84, 16
  %108 = inttoptr i64 %107 to ptr
  %109 = add i64 %84, 24
  %110 = inttoptr i64 %109 to ptr
  br label %111
111:
  %112 = phi i64 [ %97, %78 ], [ %168, %164 ]
  %113 = phi i64 [ %101, %78 ], [ %167, %164 ]
  %114 = inttoptr i64 %113 to ptr
  %115 = load atomic i64, ptr %114 acquire, align 8
  %116 = icmp eq i64 %115, 0
  br i1 %116, label %117, label %147
117:
  %118 = cmpxchg ptr %103, i64 0, i64 1 acq_rel acquire, align 8
  %119 = extractvalue { i64, i1 } %118, 1
  br i1 %119, label %120, label %117
120:
  %121 = load i64, ptr %105, align 8
  %122 = load i64, ptr %106, align 8
  %123 = add nsw i64 %121, 48
  %124 = load i64, ptr %108, align 8
  %125 = icmp sgt i64 %123, %124
  br i1 %125, label %146, label %126
126:
  %127 = load i64, ptr %110, align 8
  %128 = icmp slt i64 %122, %127
  br i1 %128, label %129, label %146
129:
  %130 = load i64, ptr %114, align 8
  %131 = icmp eq i64 %130, 0
  br i1 %131, label %132, label %146
132:
  %133 = trunc i64 %122 to i32
  %134 = add i64 %121, 32
  %135 = inttoptr i64 %134 to ptr
  store i32 %133, ptr %135, align 4
  %136 = add i64 %121, 36
  %137 = inttoptr i64 %136 to ptr
  store i32 1, ptr %137, align 4
  %138 = add i64 %121, 40
  %139 = load i32, ptr %75, align 4
  %140 = inttoptr i64 %138 to ptr
  store i32 %139, ptr %140, align 4
  %141 = xor i64 %122, -1
  %142 = shl i64 %141, 3
  %143 = add i64 %142, %84
  %144 = inttoptr i64 %143 to ptr
  store i64 %121, ptr %144, align 8
  store i64 %123, ptr %105, align 8
  %145 = add nsw i64 %122, 1
  store atomic i64 %145, ptr %106 release, align 8
  store atomic i64 %121, ptr %114 release, align 8
  br label %146
146:
  store atomic i64 0, ptr %103 release, align 8
  br label %147
147:
  %148 = load atomic i64, ptr %114 acquire, align 8
  %149 = icmp eq i64 %148, 0
  br i1 %149, label %176, label %150
150:
  %151 = add i64 %148, 36
  %152 = inttoptr i64 %151 to ptr
  %153 = load i32, ptr %152, align 4
  %154 = icmp eq i32 %153, 1
  br i1 %154, label %155, label %164
155:
  %156 = add nsw i64 %148, 40
  %157 = inttoptr i64 %156 to ptr
  %158 = load <8 x i32>, ptr %157, align 4
  %159 = load <8 x i32>, ptr %75, align 4
  %160 = icmp ne <8 x i32> %158, %159
  %161 = bitcast <8 x i1> %160 to i8
  %162 = and i8 %161, 1
  %163 = icmp eq i8 %162, 0
  br i1 %163, label %169, label %164
164:
  %165 = shl nuw nsw i64 %112, 3
  %166 = and i64 %165, 24
  %167 = add nsw i64 %148, %166
  %168 = lshr i64 %112, 2
  br label %111
169:
  %170 = add i64 %148, 32
  %171 = inttoptr i64 %170 to ptr
  %172 = load i32, ptr %171, align 4
  %173 = zext i32 %172 to i64
  %174 = shl nuw nsw i64 %173, 8
  %175 = or disjoint i64 %174, 10
  br label %179
176:
  %177 = load i64, ptr %6, align 8
  %178 = or i64 %177, 1
  store i64 %178, ptr %6, align 8
  br label %179
179:
  %180 = phi i64 [ 0, %38 ], [ %69, %66 ], [ %175, %169 ], [ 0, %176 ], [ 0, %70 ], [ 0, %10 ]
  ret i64 %180
}
define i64 @scale_size(i64 %0, i64 %1, i64 %2, i64 %3) nounwind {
  %5 = icmp slt i64 %3, 1
  br i1 %5, label %15, label %6
6:
  %7 = tail call i64 @llvm.umin.i64(i64 %3, i64 32)
  br label %8
8:
  %9 = phi i64 [ %13, %8 ], [ %1, %6 ]
  %10 = phi i64 [ %11, %8 ], [ %7, %6 ]
  %11 = add nsw i64 %10, -1
  %12 = mul nsw i64 %9, %2
  %13 = tail call i64 @llvm.smin.i64(i64 %12, i64 1073741823)
  %14 = icmp samesign ugt i64 %10, 1
  br i1 %14, label %8, label %15
15:
  %16 = phi i64 [ %1, %4 ], [ %13, %8 ]
  ret i64 %16
}
declare i8 @llvm.cttz.i8(i8, i1 immarg)
declare i64 @llvm.smax.i64(i64, i64)
declare i64 @llvm.smin.i64(i64, i64)
declare i64 @llvm.umin.i64(i64, i64)
